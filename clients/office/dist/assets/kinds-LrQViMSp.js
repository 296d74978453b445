import{W as s}from"./index-CpcXgXPM.js";const t=s.notice_kind,i=o=>["works","outage","meeting"].includes(o);export{t as K,i as h};
