import{R as s}from"./index-DIAlFZsb.js";const t=s.notice_kind,i=o=>["works","outage","meeting"].includes(o);export{t as K,i as h};
