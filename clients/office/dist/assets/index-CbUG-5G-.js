const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["assets/TextEditor-Bz78sJDT.js","assets/index-BqWYYuvQ.js","assets/index-BQ5baFt6.css","assets/templates-DvHJUQiX.js","assets/TextEditor-DxGkcv18.css"])))=>i.map(i=>d[i]);
import{ag as o,ah as t}from"./index-BqWYYuvQ.js";const r=o(()=>t(()=>import("./TextEditor-Bz78sJDT.js"),__vite__mapDeps([0,1,2,3,4])));export{r as T};
