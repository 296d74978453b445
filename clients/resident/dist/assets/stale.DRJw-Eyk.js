import{U as r}from"./index-BMbs7snu.js";import{m as s}from"./dates.B6p1DdgD.js";function e(e,t){if(!e)return"";return`${e instanceof r&&e.network?"没有网":e.message}，这是${s(t)}的内容`}export{e as s};
