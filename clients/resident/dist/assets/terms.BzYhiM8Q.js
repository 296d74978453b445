import{z as o}from"./index-DoxDhBWo.js";const s=o("有事可以到社区办。");export{s as w};
