using System.Globalization;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>What a reason is about.</summary>
public enum ReasonKind
{
    /// <summary>Thresholds passed, or missed by the least.</summary>
    Thresholds,

    /// <summary>What breaks it, and what does not.</summary>
    Worlds,

    /// <summary>How many cells were left to choose from.</summary>
    Frontier,

    /// <summary>The rule that picked this cell.</summary>
    Rule,

    /// <summary>What one step of one parameter would change.</summary>
    Step,
}

/// <summary>How an objective changes from one cell to another.</summary>
public enum Change
{
    Better,
    Worse,

    /// <summary>Noise explains the difference, or it is too little to choose by.</summary>
    WithinNoise,
}

/// <summary>One objective of one cell compared with another cell.</summary>
/// <param name="Measure">What people call the measure of the objective.</param>
/// <param name="From">Its value in the reference cell.</param>
/// <param name="To">Its value in the other cell.</param>
/// <param name="Difference">To - From, path by path where both met the same shocks.</param>
/// <param name="Change">Better or worse beyond noise, or neither.</param>
public sealed record ObjectiveChange(string Measure, double From, double To, Estimate Difference, Change Change)
{
    /// <summary>(To - From) / |From|; infinite from 0.</summary>
    public double Relative => To == From ? 0 : (To - From) / Math.Abs(From);
}

/// <summary>One reason for a recommendation.</summary>
/// <param name="Kind">What it is about.</param>
/// <param name="Sentence">The reason in plain English.</param>
/// <param name="Parameter">The parameter of a step, else null.</param>
/// <param name="Neighbour">The cell that the step leads to, else null.</param>
/// <param name="Changes">What the step changes; empty for other reasons.</param>
public sealed record Reason(
    ReasonKind Kind, string Sentence, string? Parameter, EvaluatedCell? Neighbour,
    IReadOnlyList<ObjectiveChange> Changes);

/// <summary>Writes reasons from cells.</summary>
public sealed class RecommendationText(
    IReadOnlyList<string> parameters, IReadOnlyList<Objective> objectives, Func<int, double, string>? setting,
    Func<int, double, string>? outcome)
{
    /// <summary>Relative change above which a sentence speaks of multiples, not of percent.</summary>
    private const double FoldMin = 9;

    private readonly Func<int, double, string> _setting = setting ?? ((_, value) => Number(value));
    private readonly Func<int, double, string> _outcome = outcome ?? ((_, value) => Number(value));

    /// <summary>Why a cell was chosen of so many candidates, which differ on the telling objectives.</summary>
    public IReadOnlyList<Reason> Reasons(
        EvaluatedCell chosen, ChoiceRule rule, EvaluatedCell[] cells, Neighbourhood near, int candidates, int[] telling,
        string? why)
    {
        var passing = cells.Count(c => c.Passes);
        var reasons = new List<Reason> { Plain(ReasonKind.Thresholds, Thresholds(chosen, cells.Length, passing)) };
        var equals = cells.Count(c => c.Passes && c.PassedCaseCount == chosen.PassedCaseCount);
        if (rule != ChoiceRule.LeastViolation && chosen.StressCases.Count > 0)
        {
            reasons.Add(Plain(ReasonKind.Worlds, Worlds(chosen, passing, equals)));
        }

        if (rule != ChoiceRule.LeastViolation)
        {
            reasons.Add(Plain(ReasonKind.Frontier,
                $"{candidates} of {Count(equals, equals < passing ? "such cell"
                    : chosen.Limits.Length > 0 ? "passing cell" : "cell")}"
                + $" {(candidates == 1 ? "is" : "are")} on their frontier: no other of them is better"
                + (chosen.StressCases.Count > 0 ? " on one objective and no worse on the rest over all worlds."
                    : " beyond noise on one objective and no worse on the rest.")));
            reasons.Add(Plain(ReasonKind.Rule, why ?? Rule(rule, candidates, telling)));
        }

        for (var p = 0; p < parameters.Count; p++)
        {
            reasons.AddRange(near.GetNeighbours(chosen, p).Select(next => Step(chosen, next, p)));
        }

        return reasons;
    }

    public RunnerUp RunnerUp(EvaluatedCell cell, EvaluatedCell chosen)
    {
        var changes = Changes(chosen, cell);
        var settings = string.Join(", ", parameters.Select((name, p) => $"{name} {_setting(p, cell.Settings[p])}"));
        return new RunnerUp(
            cell, changes, $"{Capital(cell.Title)} ({settings}) {Describe(changes)}{Losses(chosen, cell)}.");
    }

    /// <summary>"all 3 thresholds".</summary>
    public static string All(int thresholds) => thresholds switch
    {
        1 => "the threshold",
        2 => "both thresholds",
        _ => string.Create(CultureInfo.InvariantCulture, $"all {thresholds} thresholds"),
    };

    private static Reason Plain(ReasonKind kind, string sentence) => new(kind, sentence, null, null, []);

    private static string Thresholds(EvaluatedCell chosen, int cells, int passing)
    {
        if (chosen.Limits.Length == 0)
        {
            return "No thresholds are set, so every cell may be chosen.";
        }

        if (passing > 0)
        {
            return $"It passes {All(chosen.Limits.Length)} on the confidence bound, as {passing} of"
                + $" {Count(cells, "cell")} {(passing == 1 ? "does" : "do")}.";
        }

        var missed = chosen.Limits.Where(t => t.Verdict != Verdict.Pass).Select(t =>
            $"{(t.Verdict == Verdict.Fail ? "fails" : "cannot decide")} '{t.Text}'"
            + (double.IsFinite(t.BoundViolation)
                ? $" (bound off by {Percent(t.BoundViolation)})"
                : " (no bound from so few paths)"));
        var broken = chosen.StressCases.Where(w => !w.IsAccepted)
            .Select(w => $"{(w.Fails ? "breaks" : "may break")} in '{w.Name}'");
        return $"No cell passes every threshold; this one comes nearest: it {List(missed.Concat(broken))}.";
    }

    private static string Worlds(EvaluatedCell chosen, int passing, int equals)
    {
        string[] broken = [.. chosen.StressCases.Where(w => w.Fails).Select(w => $"'{w.Name}'")];
        var holds = chosen.StressCases.Any(w => w.IsInconclusive) && broken.Length == 0
            ? $"It holds in {HeldIn(chosen, "other")}"
            : broken.Length == 0
            ? "It holds in "
                + (chosen.StressCases.Count == 1 ? "the other world" : $"all {chosen.StressCases.Count} other worlds")
            : $"It breaks in {List(broken)}, and holds in {HeldIn(chosen, "other")}";
        return holds + (equals == passing ? ", as every passing cell does."
            : $"; {Count(passing - equals, "passing cell")} {(passing - equals == 1 ? "holds" : "hold")} in fewer.");
    }

    /// <summary>"4 of 6 worse worlds", "2 of 6 worse worlds, but may break in 2 more".</summary>
    public static string HeldIn(EvaluatedCell cell, string worse)
    {
        var doubtful = cell.StressCases.Count(w => w.IsInconclusive);
        return $"{cell.StressCases.Count(w => w.IsAccepted && !w.IsInconclusive)} of {cell.StressCases.Count} {worse} worlds"
            + (doubtful > 0 ? $", but may break in {doubtful} more" : "");
    }

    private string Rule(ChoiceRule rule, int candidates, int[] telling) =>
        (candidates, rule, telling) switch
        {
            (1, _, _) => "It is the only cell on that frontier.",
            (_, ChoiceRule.Knee, _) =>
                "It is the knee of that frontier: beyond it a gain on one objective costs the most on the others.",
            (_, _, []) =>
                "These cells differ only within noise; by its estimates this one is nearest to the best.",
            (_, _, [var one]) => $"It has the best {objectives[one].Label} of them"
                + (objectives.Count == 1 ? "." : "; on everything else they differ only within noise."),
            _ => "That frontier has no bend; this cell is the nearest to the best value of every objective at once.",
        };

    private Reason Step(EvaluatedCell chosen, EvaluatedCell next, int parameter)
    {
        var changes = Changes(chosen, next);
        var sentence = $"Changing {parameters[parameter]} from "
            + $"{_setting(parameter, chosen.Settings[parameter])} to "
            + $"{_setting(parameter, next.Settings[parameter])} {Describe(changes)}{Losses(chosen, next)}.";
        return new Reason(ReasonKind.Step, sentence, parameters[parameter], next, changes);
    }

    private ObjectiveChange[] Changes(EvaluatedCell from, EvaluatedCell to) =>
        [.. objectives.Select((o, j) => Compare(o, Difference.ComputeForMeans(to, from, objectives, j)))];

    private static ObjectiveChange Compare(Objective objective, Difference less)
    {
        var change = !less.IsMaterial ? Change.WithinNoise
            : less.Estimate.Value < 0 == (objective.Direction == Direction.Minimise) ? Change.Better
            : Change.Worse;
        return new ObjectiveChange(objective.Label, less.To.Value, less.From.Value, less.Estimate, change);
    }

    /// <summary>Gains first, then losses after a "but", then what stays.</summary>
    private string Describe(ObjectiveChange[] changes)
    {
        string Part(Change kind) =>
            List(changes.Index().Where(c => c.Item.Change == kind).Select(c => Verb(c.Item, c.Index)));
        var gains = Part(Change.Better);
        var costs = Part(Change.Worse);
        string[] still = [.. changes.Where(c => c.Change == Change.WithinNoise).Select(c => c.Measure)];
        var same = List(still);
        var moved = gains.Length > 0 && costs.Length > 0 ? $"{gains} but {costs}" : gains + costs;
        return moved.Length == 0 ? $"leaves {same} the same within noise"
            : same.Length == 0 ? moved
            : $"{moved}; {same} {(still.Length == 1 ? "stays" : "stay")} within noise";
    }

    private string Verb(ObjectiveChange change, int objective)
    {
        var verb = change.To < change.From ? "cuts" : "raises";
        return Math.Abs(change.Relative) <= FoldMin && change.From > 0 && change.To >= 0
            ? $"{verb} {change.Measure} by {Percent(Math.Abs(change.Relative))}"
            : change.From > 0 && change.To > 0 && double.IsFinite(change.Relative)
            ? $"{verb} {change.Measure} {Number(Math.Round(change.To / change.From))}-fold"
            : $"{verb} {change.Measure} from {_outcome(objective, change.From)} to {_outcome(objective, change.To)}";
    }

    private static string Losses(EvaluatedCell chosen, EvaluatedCell other)
    {
        var lost = other.Limits
            .Where((t, i) => t.Verdict != Verdict.Pass && chosen.Limits[i].Verdict == Verdict.Pass)
            .Select(t => t.Verdict == Verdict.Fail ? $"fails '{t.Text}'" : $"leaves '{t.Text}' undecided").ToArray();
        string[] broken =
            [.. other.StressCases.Where(w => w.Fails && chosen.StressCases.Any(c => c.IsAccepted && c.Name == w.Name))
            .Select(w => $"'{w.Name}'")];
        return (lost.Length == 0 ? "" : ", and " + List(lost))
            + (broken.Length == 0 ? "" : $", and breaks in {List(broken)}");
    }

    /// <summary>"one, two and three".</summary>
    public static string List(IEnumerable<string> parts)
    {
        string[] all = [.. parts];
        return all.Length < 2 ? string.Concat(all) : $"{string.Join(", ", all[..^1])} and {all[^1]}";
    }

    /// <summary>A text that begins a sentence.</summary>
    public static string Capital(string text) => char.ToUpperInvariant(text[0]) + text[1..];

    private static string Count(int number, string noun) => $"{number} {noun}{(number == 1 ? "" : "s")}";

    private static string Percent(double share)
    {
        var percent = 100 * share;
        return (percent < 10 ? percent.ToString("G2", CultureInfo.InvariantCulture)
            : percent.ToString("F0", CultureInfo.InvariantCulture)) + " %";
    }

    private static string Number(double value) => value.ToString("G4", CultureInfo.InvariantCulture);
}
