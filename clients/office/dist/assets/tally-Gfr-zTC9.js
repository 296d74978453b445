import{p as t,a as o}from"./index-B2Nxa6Fd.js";const s=a=>t(o.GET("/api/v1/staff/motions/{id}/tally",{params:{path:{id:a}}}));export{s as l};
