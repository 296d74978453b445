import{d as e,J as a,K as o,L as s,c as t,o as r}from"./index-DIAlFZsb.js";const _=e({__name:"StartPage",setup(n){return a().replace(o(s.member)),(c,m)=>(r(),t("div"))}});export{_ as default};
