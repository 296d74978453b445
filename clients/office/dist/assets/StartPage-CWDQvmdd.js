import{d as e,I as a,J as o,K as s,c as t,o as r}from"./index-B2Nxa6Fd.js";const _=e({__name:"StartPage",setup(n){return a().replace(o(s.member)),(c,m)=>(r(),t("div"))}});export{_ as default};
