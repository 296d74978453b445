package complaints

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/model"
	"gongdi/model/rule/complaint"
)

// Each field of a case stands in exactly one list of each table below. A field of an embedded struct stands in that
// struct's table.

// fieldTable sorts the fields of a struct, given as names between spaces, by what a copy of it has of them.
type fieldTable struct {
	kept    string // the copy has the same value
	dropped string // the copy has the zero value
	own     string // the copy has a value of its own
}

var caseForNeighbours = fieldTable{
	kept: `ID Number Kind CategoryCode AreaCode EstateID Building DepartmentCode DepartmentName Clause Warranty Status
		Reopened MergedInto Danger DangerAt FiledAt DueAt Provisional Promise AnsweredAt`,
	own: `Stars Resolved RatedAt`,
	dropped: `Channel ResidentID FiledBy Words Place ContactName ContactPhone Anonymous CategoryBy AcceptDueAt
		ContactDueAt ReturnDueAt FirstDueAt CentreDueAt ResolveDays ExtensionDays AskedDays Closes DueFrom Extended Returns
		Final Round AssignedAt ContactedAt RatingWords CallBack Ticket Alerts NextAt FiledMonth DaysTaken UpdatedAt
		DangerDueAt MergedDueAt RobotAfter RobotProblem ProposedCategory CloseCategory FiledDanger SuspectedDanger
		LastMessageBy SplitFrom AboutCommunity DangerAsked DangerLowerable RatedDepartment LateDepartment LiftPlanID
		OutsideRecordID SurveyID ResponseID HasConcernTerm VoteClosesAt Unchecked Summary UntoldSince VisitHomeID Secret
		MissedDueAt OutwardText OutwardPlace DangerShowsDoor ReportHeld HeldSince`,
}

var rowForNeighbours = fieldTable{
	kept:    `Estate CategoryName OverdueWords Joined`,
	own:     `Complaint Gist Joins OwnCaseID`,
	dropped: `IsCommunityFirst NeighbourText`,
}

var viewForNeighbours = fieldTable{
	kept: `Estate Street CategoryName Handlers Joined Numbers Telephone`,
	own:  `Complaint Where Allowed Joins Steps`,
	dropped: `Said Contact Phone RatingSaid Files Actions Related WithoutAccount Question Host OwnCaseID Merged Community
		StreetOnly Wordless SummarySaid Gist Subject Untold Contractors ContractorText Outward ComplexDays
		ReporterHomes IsCommunityFirst`,
}

var stepForNeighbours = fieldTable{
	kept:    `ID Step Status Detail At CorrectedAt ActorKind ActorName TypedOffice DepartmentName`,
	dropped: `ComplaintID Number ActorID DepartmentCode Words OpenToResident WithdrawnAt Held OutwardText`,
}

var answerForNeighbours = fieldTable{
	kept:    `Said Files Voice`,
	own:     `ComplaintStep`,
	dropped: `TypedBy`,
}

// caseInSplit keeps whatever says who the reporter is, who may learn it, where the matter is and when its time limit
// began.
var caseInSplit = fieldTable{
	kept: `Kind Channel AreaCode EstateID Building Place OutwardPlace ResidentID FiledBy VisitHomeID ContactName
		ContactPhone Anonymous Secret AboutCommunity FiledAt FiledMonth DueFrom CentreDueAt`,
	own: `ID SplitFrom Status`,
	dropped: `Number Words CategoryCode CategoryBy DepartmentCode DepartmentName Clause Danger Warranty AcceptDueAt
		ContactDueAt ReturnDueAt DueAt FirstDueAt Provisional ResolveDays ExtensionDays AskedDays Closes Promise Extended
		Returns Final Reopened Round AssignedAt ContactedAt AnsweredAt Stars Resolved RatedAt RatingWords CallBack
		MergedInto Ticket Alerts NextAt DaysTaken UpdatedAt DangerAt DangerDueAt MergedDueAt RobotAfter RobotProblem
		ProposedCategory CloseCategory FiledDanger SuspectedDanger LastMessageBy DangerAsked DangerLowerable
		RatedDepartment LateDepartment LiftPlanID OutsideRecordID SurveyID ResponseID HasConcernTerm VoteClosesAt Unchecked
		MissedDueAt Summary UntoldSince OutwardText DangerShowsDoor ReportHeld HeldSince`,
}

func TestEveryFieldIsAllowedOrDeniedToNeighbours(t *testing.T) {
	joined := &model.ComplaintJoin{Stars: 3, RatedAt: new(time.Now())}
	c := newFilled[model.Complaint]()
	allowed := newNeighbourCase(&c, joined)
	caseForNeighbours.check(t, c, allowed)

	row := newFilled[ListedCase]()
	shownRow := newNeighbourRow(&row, joined, "her own")
	rowForNeighbours.check(t, row, shownRow)

	view := newFilled[CaseView]()
	view.Steps[0].Step = complaint.Answer
	shown := newNeighbourView(&view, joined)
	viewForNeighbours.check(t, view, shown)
	answerForNeighbours.check(t, view.Steps[0], shown.Steps[0])
	stepForNeighbours.check(t, view.Steps[0].ComplaintStep, shown.Steps[0].ComplaintStep)

	if !reflect.DeepEqual(shownRow.Complaint, allowed) || !reflect.DeepEqual(shown.Complaint, allowed) {
		t.Errorf("the row has %+v and the view %+v, want %+v", shownRow.Complaint, shown.Complaint, allowed)
	}
}

func TestANeighbourSeesNoUnlistedStepAndNoTextOfTheReporters(t *testing.T) {
	view := CaseView{}
	for _, kind := range []complaint.Step{"a new kind", model.StepMessage, complaint.Rate, complaint.Reopen} {
		step := newFilled[StepView]()
		step.Step = kind
		view.Steps = append(view.Steps, step)
	}
	steps := newNeighbourView(&view, &model.ComplaintJoin{}).Steps
	if len(steps) != 1 || steps[0].Step != complaint.Reopen {
		t.Fatalf("she sees %+v", steps)
	}
	if steps[0].Said != "" || steps[0].Voice != "" || len(steps[0].Files) > 0 {
		t.Errorf("she reads %+v", steps[0])
	}
}

func TestNoFieldIsLostInASplit(t *testing.T) {
	first := newFilled[model.Complaint]()
	first.SplitFrom = "an earlier case"
	caseInSplit.check(t, first, *newSplitCase(&first))
}

// check compares the copy of a struct with its original, in which every field is set.
func (table fieldTable) check(t *testing.T, original, copied any) {
	t.Helper()
	from := reflect.ValueOf(original)
	kept := strings.Fields(table.kept)
	dropped := strings.Fields(table.dropped)
	unseen := slices.Concat(kept, dropped, strings.Fields(table.own))
	for i := range from.NumField() {
		name := from.Type().Field(i).Name
		at := slices.Index(unseen, name)
		if at < 0 {
			t.Errorf("%T.%s is in no list: decide whether it is kept or dropped", original, name)
			continue
		}
		unseen = slices.Delete(unseen, at, at+1)
		value := reflect.ValueOf(copied).Field(i)
		if slices.Contains(kept, name) && !reflect.DeepEqual(value.Interface(), from.Field(i).Interface()) {
			t.Errorf("%T.%s is lost", original, name)
		}
		if slices.Contains(dropped, name) && !value.IsZero() {
			t.Errorf("%T.%s is passed on", original, name)
		}
	}
	if len(unseen) > 0 {
		t.Errorf("listed twice, or no field of %T: %v", original, unseen)
	}
}

// newFilled returns a struct in which no field has the zero value.
func newFilled[T any]() (filled T) {
	fillValue(reflect.ValueOf(&filled).Elem(), "")
	return filled
}

func fillValue(v reflect.Value, name string) {
	switch kind := v.Kind(); {
	case v.Type() == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf(time.Unix(int64(len(name)), 0)))
	case kind == reflect.Struct:
		for i := range v.NumField() {
			fillValue(v.Field(i), v.Type().Field(i).Name)
		}
	case kind == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
	case kind == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		if v.Type() == reflect.TypeFor[[]StepView]() {
			fillValue(v.Index(0), name)
		}
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
	case kind == reflect.String:
		v.SetString(name)
	case kind == reflect.Bool:
		v.SetBool(true)
	default:
		v.Set(reflect.ValueOf(1).Convert(v.Type()))
	}
}
