const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["assets/TextEditor-Wn3LLyPR.js","assets/index-DemSAZvH.js","assets/index-CgNkfnZ_.css","assets/templates-Ieq15hD4.js","assets/TextEditor-Du1AOKCO.css"])))=>i.map(i=>d[i]);
import{af as o,ag as t}from"./index-DemSAZvH.js";const r=o(()=>t(()=>import("./TextEditor-Wn3LLyPR.js"),__vite__mapDeps([0,1,2,3,4])));export{r as T};
