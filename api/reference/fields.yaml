# Descriptions for the operations in examples.json. Every parameter and field that they reach needs one.
parameters:
  id: 路径中前一段所指对象的编号
  voter_id: 表决权人编号；居民端取自表决的 my_ballots
  property_id: 房屋编号
  file_id: 文件编号
  page: 页码，从 1 开始
  page_size: 每页条数
  size: 图片尺寸，thumb 为缩略图
  q: 名称中的几个字
  area: 有多个街道时，街道的区划代码
  building: 楼栋，写法不限
  unit: 单元，写法不限
  status: 只列出这种状态的，如 open 进行中
  outcomes: 是否附带已封存表决的结论
  Idempotency-Key: 客户端生成的请求编号；重试时沿用，操作只生效一次
  If-None-Match: 上次响应的 ETag；没有变化则返回 304

fields:
  abstain: 弃权
  accepted: 是经社区核对计入的手机作答
  overall: 这道满意度题代表对改造的总体评价
  agree: 同意
  alternates: 候补名额
  amount_fen: 金额，分
  annulled: 决定被撤销的记录，没有则为 null
  anonymous: 是否匿名
  by_door: 回答是否可按房号导出；卷首语中已告知
  area_m2: 面积，平方米，最多两位小数
  arriving_fen: 已登记、待复核的金额，分
  audience: 面向的范围
  balance_fen: 结算差额，分；正数应补，负数应退
  building: 楼栋
  building_id: 楼栋编号
  cancelled: 取消的时间和原因
  cast_at: 投票时间
  choice: agree 同意，oppose 不同意，abstain 弃权
  closes_at: 截止时间
  code: 代码
  collection_id: 按户筹资的编号
  community: 社区名称
  count_until: 计票截止时间，此后封存
  created_at: 创建时间
  danger: 险情：electric 用电，falling 坠落，fire 火灾，gas 燃气，injury 受伤，lift 电梯，shaft 井口敞开
  due_on: 缴款截止日期
  ended: 决定已失效：annulled 被撤销，replaced 被取代，partly_ended 部分失效
  ended_text: 失效说明，须显示在结论之前
  caveat: 签署的结论现在为何全部或部分不算数；没有此项，结论才全部有效
  caveat_text: 上述原因的说明，须显示在结论之前
  vote_caveat: 所依据的表决现在为何不算数
  suspended: 表决结果待定，暂不签字、不催缴
  paused_by_vote: 因改造方案的表决已撤销、被推翻或结果待定而暂停；否则是项目已终止
  estate: 小区名称
  estate_id: 小区编号
  filed_at: 提交时间
  phone_answers: 手机作答经社区核对的情况
  follows_id: 上一轮的编号
  format: 格式及其版本
  gist: 诉求开头的几个字
  heads: 人数
  id: 编号
  intro: 问卷说明
  invalid: 无效票
  issuer: 发布单位
  items: 本页的内容
  label: 显示名称
  marks: 业主大会各议题的选择
  method: yes_no 是否同意，choose_one 多选一，election 选举，assembly 业主大会
  motion_id: 表决编号
  name: 名称
  nickname: 昵称
  only_if: 认缴的附加条件
  opens_at: 开始时间
  oppose: 不同意
  options: 所选选项的代码，与 agree 一起使用
  order: 排名办法：heads_then_area 先人数后面积，sum_of_shares 两项占比之和
  outcome: 结论：passed 通过，not_passed 未通过，undetermined 无法确定，partly_elected 部分当选，partly_passed 部分通过
  participating: 参与表决
  passed: 是否通过
  pledge_id: 认缴编号
  property_id: 房屋编号
  purpose: 资金用途
  question: 一句话的表决问题
  questions: 题目
  quorum_met: 参与比例是否达标
  reason: 原因
  receipt: 带签名的回执，请原样保存
  ref: 表决权人在证据包里的代号
  refund_due_fen: 现在可退的金额，分
  relation: 与房屋的关系：owner 业主，tenant 租户，family 家属
  replaced_by: 取代本决定的表决编号
  replaces: 本表决通过后将取代的决定
  replaces_text: 选票上关于取代的说明
  roll: 名册总数
  rule: 计票规则
  decline_noted_at: 社区代记本户不出资的时间；业主自己答复的没有
  pledge_noted_at: 社区代记本户愿意出资，或者最后一次更改这笔认缴的时间；业主自己答复的没有
  whole_yuan: 各户的应出金额都是整元
  said_paid_on: 本户说“我交了”的日期；登记到账以后不再有，那笔登记被退回或冲销则恢复
  seats: 最多可选几项，没有选项时为 0
  sensitive_consents: 居民逐题同意回答的敏感题目的代码
  signature: SM2 签名，DER 编码后转为 Base64
  source: 资金来源，如 cash 现金，hpf 公积金，maintenance_fund 维修资金，in_kind 投工投劳
  sources: 各资金来源的金额
  subject: 表决事项的类别
  summary: 摘要：做什么、多少钱、什么时候
  text: 正文
  tie: 平票时 revote 再次投票，或 lot 抽签
  title: 标题
  to_come_fen: 尚待缴纳的金额，分
  total: 总条数
  unit: 单元
  unit_id: 单元编号
  version_sm3: 所表决方案的 SM3 摘要
  voter_id: 表决权人编号，只用于本次表决
  withdrawn: 该选项已退出
  withheld: 为免推算出个人而不予显示

schemas:
  Problem:
    type: 固定为 about:blank
    title: HTTP 状态的英文名称
    status: HTTP 状态码
    detail: 可直接显示给用户的中文提示
    code: 供程序判断的错误码
    errors: 有误的字段
    missing: 须先完成的事项
    report: 名册未能导入时的检查报告
    version: 当前的版本号
    at_most_fen: 允许的最大金额，分
    allowed: 现在可以进行的操作
  ProblemField:
    location: 位置，如 body.choice
    message: 中文原因
    allowed: 所填代码不存在时，此处可用的代码
  Post-auth-wechatRequest:
    code: wx.login 返回的 code，只能用一次
  ResidentEnteredBody:
    token: 令牌，放在请求头 Authorization 的 Bearer 之后
    expires_at: 过期时间，使用中自动顺延
    resident: 当前账号
    first_login: 账号由这次登录创建
  ResidentPersonBody: {}
  PublicPrivacyBody:
    agreement: 用户服务协议，Markdown 格式；也附在 text 末尾，共用一个版本
    text: 告知书全文，Markdown 格式
    version: 告知书的版本，绑定时作为 privacy_version 传回
  ResidentEstateChoicesBody:
    practice: 供微信审核人员使用的虚构小区，开放期间才有
  RegistryEstateName: {}
  ResidentListUnitBody: {}
  ResidentUnitBody:
    homes: 房屋套数
  ResidentListDoorBody:
    no_documents: 这个小区的名册里没有任何证件号码，填后六位不可能对上
  ResidentDoorBody:
    id: 房屋编号，即其他接口的 property_id
    label: 完整门牌
    floor: 楼层，不详时为 null
    room: 房号
    use: 用途，如 residential 住宅；不详时为空
  RegistryBindRequest:
    name: 姓名；手机号与名册一致时可以不传
    id_last6: 证件号码的后六位
    phone_code: 微信手机号按钮返回的 code
    privacy_version: 居民已同意的告知书版本
    contact_phone: 供社区联系的电话，不用于核对；仅在申请待核实时保存
    file_ids: 房产证等证明的全部照片；不传则沿用上一份待核实申请的
    came_for: 通过后返回哪里：motion:表决编号，或 scene:二维码参数
    to_answer: 未能自动核实时，这份申请只用来回答意愿征询和问卷，不请社区核实身份
  WaitingOwnAnswer:
    motion_id: 意愿征询的编号
    survey_id: 问卷的编号
    question: 意愿征询的问题
    can_answer: 现在可以回答或者修改
    state: waiting 等社区核对，accepted 已计入，not_counted 没有计入；回答以前没有
    answered_at: 回答时间
    decided_at: 核对时间
    instead: 已核实身份而回答没有计入时，说明计入的是哪一份、能否再答
  TallyPhoneAnswers:
    counted: 核对通过且现在计入的份数；在意愿征询中属于 paper 渠道
    accepted: 核对通过的份数
    unmatched: 其中姓名与名册对不上的份数
    flagged: 其中系统提示有疑点或无法比对的份数；核对时没有记录的不返回
    overridden: 其中被工作人员撤回或改录的份数
    refused: 不予计入的份数，含申请被拒绝或撤回的
    undecided: 未核对的份数
  WaitingOpenMatter:
    kind: vote 业主表决，lift 加装电梯，collection 筹资
    begins_at: 开始时间
    closes_at: 表决的截止时间
    due_on: 筹资的截止日期
  ResidentTieBody: &binding
    concerns: 待核实时，涉及这一户的业主表决、加装电梯和筹资；不含这一户办了什么
    number_can_verify: 名册登记了微信为本账号验证的手机号，申请就会通过
    confirmed_phone_masked: 待核实时，微信为本账号验证的手机号，隐去部分数字
    no_documents: 这个小区的名册里没有任何证件号码，填后六位不可能对上
    sold: 申请人已把这一户卖掉，不必再核实身份
    paper_votes: 仍由卖房人参加、但只能填纸票的表决
    to_answer: 只为作答而申请，没有请社区核实身份
    verify_for: 现在为何需要核实身份：vote 业主表决，lift 加装电梯，collection 筹资
    unanswered: 待核实的申请可以回答而尚未回答的意愿征询和问卷
    answers: 核实以前交的回答，最新的在前；核对后保留 30 天
    in_review: 工作人员已经核对，等另一人复核
    needs_name: 待核实的申请还没有姓名
    contact_phone_masked: 待核实时社区拨打的电话，隐去部分数字
    file_ids: 待核实时所附的照片
    came_for: 申请时提交的 came_for
    office_address: 当面核实的地址
    office_hours: 办公时间
    id: 绑定编号
    label: 完整门牌
    status: pending 待核实，verified 已生效，rejected 未通过，ended 已结束
    decided_at: 核实时间
    pending_because: 刚提交的申请为何待核实：no_match 与名册不符，paused 自动核对已暂停，community 须社区核实
    reason: 未通过的原因
    telephone: 社区电话，可能为空
  ResidentWithdrawnLift:
    id: 电梯方案编号
    reason: 撤回的原因
  ResidentPlacedHome:
    <<: *binding
    lift_plans: 本单元的电梯方案
    leads_lift: 本人是本单元装电梯的牵头人
    withdrawn_lift: 已撤回而本户钱款未结的方案；没有进行中的方案时，也含近 90 天撤回的
    lift_wish_given: 本单元还没有方案，而本户已经说过想不想装
    lift_deferred: 社区对本单元的电梯暂不办理
    came_for_runs: 已经核实，而且 came_for 所指的事项尚未结束
  ResidentUnreadMessage:
    kind: 消息的种类，以后可能增加
    about: 消息所说的事项
    target_id: 它请居民去办的那一步，即 next 中的 target_id
    at: 消息的时间
  MessageAbout:
    type: 事项的类型，如 motion、notice、complaint
  ResidentHomeBody:
    homes: 我绑定的房屋
    next: 下一步要做的事，最要紧的在前
    unread_messages: 未读的消息，最新的在前
    waiting: 待办事项，紧急的和先截止的在前
    running: 我已办理、仍在进行的事项
    upcoming: 已发布、尚未开始的表决
    results: 七天内封存或取消的表决
    asked: 我反映的问题
    unread: 未读消息数
    payments: 待缴的款项；已核实的家属也能看到本户的
    other_bills: 没有期限、已说交了或正在复核的款项
    balances: 电梯结算后未了结、又不属于待缴款的差额
    places: 在几个小区有房时，本页各事项所属的小区、楼栋、单元或房屋
    collections: 按户筹资中我家的金额
    disruptions: 今明两天的停水停电和施工
    renewals: 小区的改造进展
    other_homes: 同一小区里我名下、尚未绑定的房屋
    notices: 仍然有效的公告
    posted_notices: 尚未核实的房屋所在处仍然有效的其他公告；正文见公开接口
    phone_masked: 脱敏的手机号，可能为空
    site: 主办单位和备案信息
  RegistryOtherHome:
    label: 门牌
  ResidentCurrentNotices:
    items: 不在待办和已办事项里的前几条
  ResidentCurrentNotice:
    published_at: 发布时间
    from: 开始时间
    until: 结束时间
  ResidentOwnCases:
    items: 最近的几件
    open: 最近的诉求和公示异议中尚待答复的件数
  ResidentRecentCase:
    status: 办理状态
  ResidentOpenBalanceBody:
    outdated: 结算已过时，金额是按现在的台账预计的退款
    label: 门牌
  OwnAmount:
    read_only: 我是家属，只能看，不能答复
    refund_claim_fen: 应退给本户的金额，分
    paused: 暂不催缴
    answered: 本户是否已认缴、缴款或说已交了
    said_paid_on: 本户说“我交了”的日期；认缴已失效时才有
    declined: 本户这次不出
    asked_fen: 本户的金额，分
    label: 门牌
    status: 筹资的状态
  ResidentDisruptionBody:
    from: 开始时间
    until: 结束时间
    kind: 公告类别
    notice_id: 公告编号
  AudienceBody:
    type: 街道、社区、小区、楼栋或单元
  ResidentPlanTitle:
    advance_fen: 尚未登记开工时，电梯账上已支出的金额，分
    paid_without_works: 支出已达总价一半以上，尚未登记开工
    leading: 代表本单元的方案，与管理端看板一致
  BillBody: &bill
    label: 门牌
    state: due 待缴，said_paid 已说交了，not_found 说交了 14 天仍未登记，checking 已登记、待复核
    to_come_fen: 还要缴的金额，已减去待复核的，分
    pay_by: 缴款截止日期；结算后的补缴没有
    pay_to: 收款账户；没有则到社区缴
    remit_code: 转账附言，用于对账
    top_up: 是结算后的补缴
    wants_housing_fund: 认缴时选了公积金
    read_only: 我是家属，只能查看
    share_fen: 垫付补贴的住户最后实出的金额，分
    back_fen: 垫付的补贴，到账后退回，分；结算后没有
  ResidentPaymentBody: *bill
  PurposeBody:
    id: 电梯方案或小区的编号
    type: lift 加装电梯，estate 小区改造
  ResidentRenewalBody:
    days: 今明两天的施工安排
    stopped_on: 项目终止的日期
    works_done_bp: 工程进度，万分比
  DayBody:
    "on": 日期
    place: 楼栋或单元，全小区时为空
    text: 施工内容
  ResidentFinishedVote:
    at: 封存或取消的时间
    cancelled: 是否已取消
  ResidentNextStep:
    code: 要做的事，如 check_entry 核对代录，vote 投票，sign 签字，pay 交款，answer_case 回复诉求，answer_survey 答卷；以后还会增加
    target_id: 该表决、电梯方案、认缴或其他事项的编号
    amount_fen: 涉及的金额，单位为分
    topic: 所属事项
    entry: 请本人核对的代录记录
    detail: 补充说明
    button: 按钮上的文字，不含金额
    ends_at: 截止时间
  ResidentTaskBody:
    type: 事项的种类
    id: 该表决、公告、问卷或诉求的编号
    do: 要做的事，如 vote 投票，read 阅读，answer 答卷，rate 评价
    ends_at: 截止时间
    homes: 涉及的门牌
    note: 本户的票被否认或已作废时的说明
    urgent: 是否紧急
  Site: {}
  ResidentUpcomingVote: {}
  ResidentListMotionBody: {}
  ResidentMotionBody:
    status: scheduled 未开始，open 投票中，counting 计票中，closed 已封存，cancelled 已取消
    kind: special 重大事项，ordinary 一般事项，willingness 意愿征询
    my_ballots: 我可以投的票
    door_list: 结果是否附各户参与情况表
    scope: 表决范围
    convener: 召集人
    published_at: 发布时间
    ended_early_at: 提前结束的时间
    items: 可勾选的改造内容
    options: 选项，按印刷顺序
    motions: 业主大会的各项议题
    assembly_id: 本议题所属业主大会的编号
    hold: 暂缓封存的原因
    ids_with_files: 本事项及其各项议题中带有附件的 id，列表中不返回
    scheme: 所表决的方案，列表中不返回
    survey: 随票填写的问卷，列表中不返回
    superseded_by: 取代本次结果的后一次意愿征询
    why_not: 业主或代理人没有表决权的原因
    why_not_as: why_not 针对的身份：owner 业主，agent 代理人
    postponed: 计票期满时还有没办完的事，结果已经推迟
    scheme_terms: 方案摘要的表格形式；摘要经人改过的没有，列表中不返回
    result_notice: 结果公示，列表中不返回
  BallotTerm:
    name: 项目
    value: 内容
    note: 补充说明
    sum: 内容是否为平均每户的出资
  ResidentPostedResult:
    id: 公示编号
    ends_on: 公示的最后一天
    running: 是否还能提意见
    spoken: 我是否提过意见
  Annulment:
    by: court 法院，government 政府
    document: 撤销文书
    "on": 撤销日期
    recorded_at: 登记时间
    result_sm3: 被撤销结果的 SM3 摘要
  Cancelled:
    at: 取消时间
  Hold:
    reason: evidence_broken 记录不符，outage 停机，restored 从备份恢复，denial_open 业主否认的票尚未核实
    from: 受影响时段的开始
    until: 受影响时段的结束
  ResidentItemBody: {}
  AssemblyQuestion:
    kind: special 重大事项，ordinary 一般事项
    options: 选项，按印刷顺序
  MotionOption:
    building: 候选人所在的楼栋
    detail: 简介
  Rule:
    code: special 重大事项，ordinary 一般事项，willingness 意愿征询
    quorum: 须参与的比例：分子、分母
    approval: 须同意的比例：分子、分母
    approval_strict: 为 true 时须超过该比例，否则达到即可
    agree_base: 同意比例的基数：participants 参与者，roll 全体
    citation: 法律或政策依据
  ResidentBallotBody:
    as: 我以何种身份投票，agent 为受托人
    properties: 这一票包含的房屋
    cast_by: 现有的票由谁投出，self 为本人，paper 为纸质票
    agent_phone_masked: 受托人的脱敏手机号
    answers: 本人随票填写的答案
    conflict: 纸质票与手机票不一致，或几张纸质票不一致，待确认
    sheets: 彼此不一致的几张纸质票
    paper: 不一致的纸质票的内容
    dispute: 未了结的共有人异议
    doubt: 这张票被否认或已作废，仅业主可见
    disputed: 共有人尚有分歧，暂不计入
    in_result: 已计入封存的结果
    lift_plans: 所表决的电梯方案和我的分摊
    owner_has_answered: 业主或其受托人已作答，我不能改
  BallotDoubt:
    status: open 待核实，struck 已作废，stands 认定有效
    note: 给业主看的一句话
    entry_id: 被否认的代录记录的编号
  OwnEntry:
    act: 种类，如 ballot 表决票，signature 电梯协议签字，pledge 认缴
    amount_fen: 登记的金额，单位为分
    by_involved: 街道没有未经手的人，由两人共同认定
    decided_at: 核实时间
    details: 业主大会每一题登记的选择
    entered_at: 录入时间
    lift_plan_id: 电梯方案编号
    motion_open: 该表决仍可在手机上投票
    pledge_id: 认缴编号
    raised_at: 否认时间
    reason: 核实结论的理由
    says: 登记的选择或金额
    scan_file_ids: 本人可看的扫描件
    shares_paper: 同一张纸上有别家的签字，不提供扫描件
    signed_on: 签署日期
    status: open 待核实，struck 已作废，stands 认定有效；无人否认时省略
    survey_id: 问卷编号
    survey_open: 该问卷仍可在手机上作答
    unseen: 首页仍在请本人核对
    what: 登记的是什么
  ResidentOpenDispute:
    opened_at: 提出时间
    own: 由我提出，可以撤回
  BallotLift:
    compensation_fen: 我的房屋合计获得的补偿，分
    back_fen: 我的房屋在 share_fen 之外先垫的补贴，补贴到账后退回，分
    advanced_by: 补贴到账以前由谁垫付
    shares_hidden: 租客看不到本户的分摊，share_fen 为 0
    place: 电梯装在哪里
    size: 规格和停靠站
    drawing_ids: 所表决的这一版的图纸
    plan_id: 电梯方案编号
    version: 所表决的版本
    cost_fen: 总费用，分
    to_share_fen: 各户共同分摊的金额，分
    share_fen: 我的房屋合计分摊，分
    homes: 方案涉及我的几套房
    option: 对应选项的代码
    outdated: 方案此后已有变动
  Mark:
    choice: agree 同意，oppose 不同意，abstain 弃权，invalid 无效（仅纸质票）
    motion_id: 议题编号
    invalid_reason: 纸质票无效的原因
  Post-motions-id-ballots-voter_id-conflictRequest:
    sheet: 几张纸质票不一致时，以第几张为准
  ResidentPaperBody:
    sheet: 这是本户的第几张，从 1 起
    signed_on: 签字日期
  Home:
    label: 门牌
  Receipt:
    version: 这是第几次投票
    digest: 这一票的 SM3 摘要
    number: 回执号，显示给居民
    salt: 摘要的随机盐；可据此推算选项，不要给别人看
    key: 签名公钥的指纹
  ResidentRollBody:
    sm3: 名册的 SM3 摘要
  VotedVersion:
    version: 版本号
  ResidentScopeBody:
    type: 小区、楼栋或单元
  SealedMotion:
    kind: special 重大事项，ordinary 一般事项，willingness 意愿征询
    sealed_at: 封存时间
  Questionnaire: {}
  Question:
    code: 题目代码，用作答案的键
    type: 题型：单选、多选、满意度、量表、排序、数字、文字或是否
    label: 题干
    section: 所属部分
    required: 是否必答
    consent: 改造意愿题，其答案计入小区的改造意愿
    options: 选项
    least: 至少选几项
    most: 最多选几项
    min: 最小值；量表默认 0
    max: 最大值；量表默认 10
    unit: 数字的单位
    grades: 满意度分几档，两到五档
    inline: 是上一题“其他”后面的填空
    matrix: 矩阵题的共同题干
    sensitive: 涉及敏感信息，须单独同意
    show_if: 显示本题的条件
    wish: 选项是改造内容
  Option:
    exclusive: 不能与其他选项同选
  Condition:
    question: 前面某题的代码
    equals: 该题的答案；为列表时符合其一即可
  Put-motions-id-ballots-voter_idRequest:
    comment: 意见，可以不填
    items: 勾选的改造内容的代码
    answers: 随票问卷的答案，与选票一并保存
  ResidentCastBody: {}
  Tally:
    status: scheduled 未开始，open 投票中，counting 计票中，closed 已封存，cancelled 已取消
    as_of: 统计时间
    agree: 同意；这类字段在封存前默认为 null
    approved: 同意比例是否达标
    shortfall: 还差多少
    by_building: 按楼栋统计
    by_unit: 按单元统计
    by_channel: 按投票方式统计
    by_proof: 按身份核实方式统计
    invalid_by_reason: 按原因统计的无效票
    items: 各项改造内容的勾选人数
    options: 各选项的得票
    open_seats: 空缺名额
    next_step: 有空缺时 lot 抽签，或 run_off 再次投票
    lot: 抽签结果
    papers: 纸质票的收录情况，封存后才有
    readings: 不同计票口径下的结果
    records_altered: 库中的票与签名结果不符，不提供明细
    voided: 票被作废后没有重投的部分
    doubts: 封存后待核实和已作废的票，没有则不返回
    irregularities: 封存时已知的程序问题，每项一句话，没有则不返回
    rates: 各项占比，与打印件一致
    quorum_threshold: 参与须达到的数
    approval_threshold: 按现有参与者计算，同意须达到的数
  Rates:
    participating: 参与占名册的比例
    invalid: 无效票占名册的比例
    agree_of_roll: 同意占名册的比例
    agree: 同意占参与的比例
    oppose: 不同意占参与的比例
    abstain: 弃权占参与的比例
  Rate:
    heads_bp: 按人数，万分比，向下取整
    area_bp: 按面积，万分比，向下取整
  Threshold:
    least: 至少须达到的数
    lacking: 还差的数
  ResultDoubts:
    open: 待核实的票数
    struck: 封存后查实作废的票数，仍在签署的计票结果中
    challenged: 作废的票足以改变结论，街道尚未撤销或维持决定
    notes: 给居民看的说明，含维持决定的理由
  Count: {}
  PartTally: {}
  ChannelTally:
    channel: online 手机，paper 纸质，proxy 委托
  ProofTally:
    proof: accepted 手机作答经社区核对，by_owner 产权人确认，document 证件，in_person 当面，paper 纸质票，roster_phone 名册中的手机号
  ReasonTally: {}
  ItemTally: {}
  DrawnLot:
    drawn: 抽中的选项代码
    drawn_on: 抽签日期
    witnesses: 见证人
  OptionTally:
    rank: 名次，得票相同则并列
    standing: elected 当选，alternate 候补，tied 平票，not_elected 未当选
    by_lot: 经抽签当选
    rate: 得票占参与的比例
  Papers:
    logged: 收票登记的张数
    counted: 计入的张数，含无效票
    typed_after_close: 截止后录入的张数
    counted_of_after_close: 截止后录入且计入的张数
  Readings:
    literal: 按法条字面是否通过
    disputable: 可能有争议的票
    silence: 按小区“从多数”约定的结果，仅供参考
  Silence:
    rule: 小区约定的规则
    clause: 约定的条款
    silent: 已送达而未表态的部分
    follows: 是否有一方人数和面积都占多数
  Shortfall:
    quorum_heads: 参与还差的人数
    quorum_area_m2: 参与还差的面积
    approval_heads: 同意还差的人数
    approval_area_m2: 同意还差的面积
    to_pass_heads: 要通过还需同意的人数
    to_pass_area_m2: 要通过还需同意的面积
    reachable: 是否仍有可能通过
  PublicKeyBody:
    pem: SM2 公钥，PEM 格式
    fingerprint: 公钥指纹，与公告上印的一致
  ResidentProofBody:
    result: 被签名的结果原文，验签前不要重新序列化
    public_key: 公钥；指纹与回执的 key 一致才可信
    leaf: 我的票在默克尔树中的叶子，旧格式的结果为 null
    path: 从叶子到树根的路径
  Leaf:
    state: counted 已计入，invalid 无效，voided 已作废，none 未投
    version: 计入的是第几次投票，没有则为 0
    versions: 共投过几次
    digest: 计入的那一票的摘要
    voided_at: 最近一次被作废的时间，没有则为空
  Step:
    side: 相邻节点在左还是在右
    sm3: 相邻节点的摘要
  Post-pledgesRequest:
    note: 想说的话，最多 200 字；只有本人和社区、街道能看到
    offer: labour 出力，goods 出物；来源仍为 in_kind。同一种以后一次为准，不同种互不替换
  OfferedSourceBody:
    amount_fen: 金额，分；出力、出物写了 note 的可以为 0，表示不折价
  SourceBody: {}
  PledgeBody:
    lapse_reason: 失效的原因，给居民看的话
    share_fen: 垫付补贴的住户最后实出的金额，分
    back_fen: 垫付的补贴，到账后退回，分；结算后没有
    owed_fen: 尚待缴纳的金额中，本户已同意、现在应缴的部分，分
    not_asked_because: 暂不催缴的原因
    status: pledged 已认缴，confirmed 已确认，part_received 部分到账，received 已到账，refunded 已退款，withdrawn 已撤回，lapsed 已失效
    contributor: 出资方
    collection_title: 按户筹资的标题
    plan_version: 电梯方案的版本
    gift: 个人自愿出资，不随房屋转移
    ground: 财政出资的依据
    lapsed_because: 失效的原因
    lapses_when: 哪些情况下会失效
    note: 自愿出资出力时写的话
    offer: labour 出力，goods 出物；amount_fen 为 0 表示不折价
    notice: 须向认缴人显示的说明
    own: 我与这笔认缴的关系
    pay_to: 收款账户，经另一人复核后才有
    remit_code: 转账附言，用于对账
    received_fen: 已收，分；不扣退款，不含折价
    refunded_fen: 已退，分
    in_kind_fen: 出工、出物的折价，分
    refund_claim_fen: 应退总额，含账户暂时无力支付的部分，分
    leaving_fen: 已登记、待复核的退还，分
    reversing_fen: 冲销待复核的到账，分
    awaits_settlement: 电梯已终止且有支出，尚未结算，应退金额是估计数
    settlement: 本户的电梯结算
    bill: 我要缴的款和缴款办法
  ContributorBody:
    type: 出资方的类别，household 为住户
    label: 门牌
  OnlyIfBody:
    max_fen: 我家的分摊不超过此数，分
    min_homes: 至少有这么多户出资
  OwnView:
    away: 我已不再绑定该房屋
    paid_by_others_fen: 原业主等他人缴纳的金额，分
    payments_only: 认缴已转给他人，数字只含我缴的款
    pledged_by: 替本户认缴的另一个人的姓名
    seller_pays: 余款和退款都归原业主
  AccountBody:
    bank: 开户银行
    holder: 户名
    number: 账号
  OwnSettlementBody:
    paused: 暂不按此补缴：结算已过时、表决结果待定，或者本户须重新签字
    reshared: 结算后份额有变，如有住户加入，已重新分摊
    declined_on: 不同意补缴的日期；以后仍可同意
    outdated_because: 结算过时的原因
    confirmed_at: 结算确认的时间
    cost_fen: 实际总费用，分
    spent_fen: 已支出，分
    unpaid_fen: 应付未付，分
    in_kind_fen: 投工投劳和实物折价，分
    outside_fen: 补贴和捐赠承担的部分，分
    burden_fen: 居民承担的部分，分
    shares_fen: 各户签约份额之和，分
    share_fen: 本户的签约份额，分
    part_fen: 本户最终承担，分
    paid_fen: 本户已缴，扣除退款，分
    requested_fen: 须本户同意才应补缴的部分，分
    accepted_on: 同意补缴的日期
    uncovered_fen: 无人承担的部分，通常因没有协议，分
    given_up: 电梯是否已放弃建设
    outdated: 结算已过时，如台账有变动、方案已终止
  PartBody:
    received_fen: 已收，分；不扣退款，不含折价
    refunded_fen: 已退，分
    in_kind_fen: 出工、出物的折价，分
  Put-lift-plans-id-pledges-property_idRequest:
    plan_version: 居民看过的方案版本
  ResidentPost-complaintsRequest:
    text: 问题描述；有录音或照片时可以不传
    category: 类别代码，不传则根据文字判断
    kind: complaint 投诉，consultation 咨询，help 求助，suggestion 建议
    place: 具体位置
    contact: 为 none 时，承办部门看不到反映人的姓名和电话
    file_ids: 已上传照片的编号
    voice_id: 已上传录音的编号
    street_code: 不传小区时所选街道的代码；都不传则按绑定的房屋，再无则交给第一个街道
    phone: contact 为 phone 时的联系电话，不传则用账号已有的号码
    no_danger: 已询问本人，答复现在没有人处于危险中；同时传 danger 的，以 danger 为准
    secret: 请为我保密，社区和承办部门看不到姓名、电话和门牌；文字里要求保密的也算
    about_community: 这是对社区的意见，按保密办理；社区看不到这件事
    lift_plan_id: 业主对这个电梯方案有意见；按邻里纠纷办理，并附上姓名和房号
    property_id: 传 lift_plan_id 时，说的是本人的哪一套房屋
    outside_record_id: 业主对这项线下登记有异议；同样附上姓名和房号
  DangerQuestion:
    text: 问题
    hint: 回答前的安全提示
    answers: 可选的回答
  DangerOption:
    code: 留言时作为 danger_answer 传回；只有 past 会把险情改为疑似险情
    label: 回答的文字
  FiledBody:
    gist: 诉求开头的几个字；邻居的诉求为类别和楼栋
    secret: 按保密办理
    about_community: 这是对社区的意见
    lift_plan_id: 业主有意见的电梯方案
    outside_record_id: 业主有异议的线下登记
    survey_id: 业主否认代录的那份问卷
    held_by: 现在由谁办理，street 街道，community 社区，department 部门
    own_case_id: 我的哪一件诉求并入了这一件
    danger_question: 显示应急电话之后，再问反映人的问题
    suspected_danger: 疑似险情：文字提到险情，但本人答复没有危险
    last_message: 办理期间最后留言的一方，staff 工作人员，resident 居民
    number: 受理编号，供电话查询
    status: 办理状态
    kind: complaint 投诉，consultation 咨询，help 求助，suggestion 建议
    category: 类别代码
    category_label: 类别名称
    category_reason: 据以判断类别的词
    department: 承办部门
    clause: 该部门的职责依据
    due_at: 办理期限
    provisional: 当年的节假日安排未公布，期限为暂定
    overdue: 是否逾期
    overdue_words: 列表中：逾期多久，按工作日算，险情按小时算
    me_too: 也遇到这件事的邻居人数
    me_too_text: 工作人员的列表中：邻居最近所写的话
    answered_at: 答复时间
    danger_at: 提交后才认定为险情的时间
    emergency_numbers: 有险情时应立即拨打的电话；只有录音或照片的也会给出
    unchecked: 没有文字的录音或照片，工作人员尚未确认是不是险情
    joined: 这是我加入的邻居的诉求
    practice: 来自练习用的小区，无人办理
    reopened: 重新办理的次数
    resolved: 居民认为是否已解决
    stars: 评价的星数
    under_warranty: 是否在保修期内
  UncheckedReports:
    kind: voice 有录音，photos 只有照片
    count: 没有文字的反映和补充的条数
    since: 最早一条的时间
    due_on: 工作人员应在哪一天确认
  OfficeTelephone:
    office: street 街道，community 社区
    number: 电话号码
  DepartmentBody: {}
  NumberBody:
    number: 电话号码
  ListSurveyBody: {}
  SurveyBody: &survey
    status: scheduled 未开始，open 进行中，closed 已结束
    unit: household 每户一份，person 每人一份
    version: 问卷的版本
    motion_id: 随哪次表决一起填写
    fairly_counts: “基本满意”是否计为满意
    counting: 已截止，工作人员还在录入纸质问卷，还没有出结果
    results_open: 统计结果是否公开
    grade_conflicts: 选项文字与计分等级不符之处，只返回给工作人员
    closed_at: 提前结束的时间，没有提前结束则不返回
    late_until: 截止后可以录入纸质问卷到何时，只返回给工作人员
  ResidentSurveyForResident:
    <<: *survey
    my_responses: 我的各套房屋的作答情况
    warnings: 对问卷的提醒，只返回给工作人员
  SurveyWarning:
    code: 提醒的代码
    message: 提醒的文字
  SurveysGivenAnswers:
    label: 门牌
    answered: 是否已作答
    final: 本人不能再改：问卷是匿名的，或业主已经作答
    answered_at: 作答时间
    answers: 本人的答案，匿名问卷不返回
    entered_consent: 工作人员为本户录入的改造意愿，只返回给业主
    entry_id: 说“不是我答的”时使用的登记编号
    denial_status: 否认后的状态：open 待核实，stands 认定有效
  Put-surveys-id-responseRequest:
    property_id: 房屋编号，只有一套时可以不传
    answers: 以题目代码为键：单选和满意度填选项代码，多选和排序填代码列表，数字和量表填数字，是否题填布尔值，文字题填字符串
  ResponseReceipt:
    survey_id: 问卷编号
    answered_at: 作答时间
    answers: 已保存的答案，匿名问卷不返回
    channel: mini_program 手机，door 入户
    version: 这是第几次提交
    visit: 入户的结果
