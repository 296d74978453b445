import{z as o}from"./index-CoH4FMfZ.js";const s=o("有事可以到社区办。");export{s as w};
