import{c as o}from"./uni-app.es.DWO7qkXJ.js";function s(s){o(o=>{const n={...o};s(n)})}export{s as o};
