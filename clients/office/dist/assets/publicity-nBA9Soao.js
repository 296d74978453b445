import{W as t}from"./terms-DO13f6rY.js";const c=o=>Object.keys(t).flatMap(s=>{var r;return(r=o.works)!=null&&r[s]?[`${t[s]}：${o.works[s]}`]:[]});export{c as d};
