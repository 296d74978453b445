import{Q as s}from"./index-B2Nxa6Fd.js";const t=s.notice_kind,i=o=>["works","outage","meeting"].includes(o);export{t as K,i as h};
