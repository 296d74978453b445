import{a4 as e,aw as n}from"./index-D4ZJFxK1.js";function r(r,s){if(!r)return"";return`${r instanceof e&&r.network?"没有网":r.message}，这是${n(s)}的内容`}export{r as s};
