import{W as a,X as s,Y as o,Z as r,_ as t,$ as c,a0 as e}from"./index-BMbs7snu.js";const i=(o,r=0)=>(r,t=s())=>{!e&&a(o,r,t)},m=i(r,3),n=i(o,2),p=i(t,2),x=i(c,2);export{x as a,p as b,n as c,m as o};
