import{C as s}from"./index-BUMwD_dS.js";const t=s.notice_kind,i=o=>["works","outage","meeting"].includes(o);export{t as K,i as h};
