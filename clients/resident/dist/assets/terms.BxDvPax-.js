import{z as o}from"./index-C4Vtvvp6.js";const s=o("有事可以到社区办。");export{s as w};
