import{Q as s}from"./index-B3kHoZ7k.js";const t=s.notice_kind,i=o=>["works","outage","meeting"].includes(o);export{t as K,i as h};
