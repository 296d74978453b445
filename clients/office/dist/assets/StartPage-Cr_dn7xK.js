import{d as e,R as a,T as o,U as s,b as t,o as r}from"./index-BUMwD_dS.js";const _=e({__name:"StartPage",setup(n){return a().replace(o(s.member)),(c,m)=>(r(),t("div"))}});export{_ as default};
