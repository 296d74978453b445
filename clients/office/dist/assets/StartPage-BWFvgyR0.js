import{d as e,U as a,V as o,W as s,b as t,o as r}from"./index-DgX8wn8P.js";const _=e({__name:"StartPage",setup(n){return a().replace(o(s.member)),(c,m)=>(r(),t("div"))}});export{_ as default};
