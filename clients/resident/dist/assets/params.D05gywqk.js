import{c as o}from"./uni-app.es.C50x0FM5.js";function s(s){o(o=>{const n={...o};s(n)})}export{s as o};
