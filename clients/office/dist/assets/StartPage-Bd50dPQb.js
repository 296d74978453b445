import{d as e,O as a,P as o,Q as s,c as t,o as r}from"./index-CpcXgXPM.js";const _=e({__name:"StartPage",setup(n){return a().replace(o(s.member)),(c,m)=>(r(),t("div"))}});export{_ as default};
