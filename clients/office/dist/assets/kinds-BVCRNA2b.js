import{W as s}from"./index-D78-ckMa.js";const t=s.notice_kind,i=o=>["works","outage","meeting"].includes(o);export{t as K,i as h};
