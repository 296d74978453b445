import{r as o}from"./index-CKBCB8vS.js";const r=o("有事可以到社区办。");export{r as w};
