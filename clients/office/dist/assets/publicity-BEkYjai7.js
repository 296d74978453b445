import{W as t}from"./terms-B2A4UP2z.js";const c=o=>Object.keys(t).flatMap(s=>{var r;return(r=o.works)!=null&&r[s]?[`${t[s]}：${o.works[s]}`]:[]});export{c as d};
