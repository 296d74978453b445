const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["assets/TextEditor-DP70_4es.js","assets/index-ChUowabu.js","assets/index-CgNkfnZ_.css","assets/templates-DQsUPKSB.js","assets/TextEditor-DxGkcv18.css"])))=>i.map(i=>d[i]);
import{af as o,ag as t}from"./index-ChUowabu.js";const r=o(()=>t(()=>import("./TextEditor-DP70_4es.js"),__vite__mapDeps([0,1,2,3,4])));export{r as T};
