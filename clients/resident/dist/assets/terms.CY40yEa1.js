import{z as o}from"./index-C1hadY1n.js";const s=o("有事可以到社区办。");export{s as w};
