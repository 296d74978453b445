function e(e,t){const c=document.createElement("a");c.href=URL.createObjectURL(new Blob([t],{type:"application/json"})),c.download=e,c.click(),URL.revokeObjectURL(c.href)}export{e as s};
