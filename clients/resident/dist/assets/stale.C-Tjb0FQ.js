import{ac as a,aa as e}from"./index-olNcAmlz.js";function n(n,r){if(!n)return"";return`${n instanceof a&&n.network?"没有网":n.message}，这是${e(r)}的内容`}export{n as s};
