package reach

var ReadCallRoll = (*Service).readCallRoll
