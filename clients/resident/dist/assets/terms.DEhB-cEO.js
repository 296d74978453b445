import{r as o}from"./index-CVAPDseR.js";const r=o("有事可以到社区办。");export{r as w};
