import{Z as a}from"./index-COpDwsSo.js";function s(t,r=[]){if(!t)return"未估算";const e=r.filter(n=>n.state==="planned"&&!n.estimate_fen).length;return`${a(t)} 元${e?`（另有 ${e} 项未估算）`:""}`}export{s as d};
