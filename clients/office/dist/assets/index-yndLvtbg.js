const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["assets/TextEditor-Ce31gfu-.js","assets/index-Bfgz7MCz.js","assets/index-BQ5baFt6.css","assets/templates-B9Rdr903.js","assets/TextEditor-DxGkcv18.css"])))=>i.map(i=>d[i]);
import{ag as o,ah as t}from"./index-Bfgz7MCz.js";const r=o(()=>t(()=>import("./TextEditor-Ce31gfu-.js"),__vite__mapDeps([0,1,2,3,4])));export{r as T};
