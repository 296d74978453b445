const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["assets/TextEditor-DLWH097i.js","assets/index-DeihvXSL.js","assets/index-D_V3nOUU.css","assets/templates-DDbb9tUv.js","assets/TextEditor-DxGkcv18.css"])))=>i.map(i=>d[i]);
import{ag as o,ah as t}from"./index-DeihvXSL.js";const r=o(()=>t(()=>import("./TextEditor-DLWH097i.js"),__vite__mapDeps([0,1,2,3,4])));export{r as T};
