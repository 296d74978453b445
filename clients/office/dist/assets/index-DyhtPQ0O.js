const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["assets/TextEditor-DHeUtFYz.js","assets/index-Ba2roXW2.js","assets/index-BQ5baFt6.css","assets/templates-BqByYz1R.js","assets/TextEditor-DxGkcv18.css"])))=>i.map(i=>d[i]);
import{ag as o,ah as t}from"./index-Ba2roXW2.js";const r=o(()=>t(()=>import("./TextEditor-DHeUtFYz.js"),__vite__mapDeps([0,1,2,3,4])));export{r as T};
