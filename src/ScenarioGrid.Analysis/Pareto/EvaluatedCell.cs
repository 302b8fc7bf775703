using System.Globalization;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>
/// A cell with its objective estimates and limit verdicts, which are the inputs to the recommendation.
/// </summary>
/// <remarks>The assessment of the run has its verdict. The flags from which that follows are internal.</remarks>
/// <param name="Index">Number of the cell in the sweep.</param>
/// <param name="Settings">
/// Value of each swept parameter, in the order of the sweep. Values are in base units, such as seconds, dollars and
/// fractions of one.
/// </param>
/// <param name="Objectives">The base case estimate of each objective, in campaign order.</param>
/// <param name="Limits">The base case verdict of each limit, in campaign order.</param>
public sealed record EvaluatedCell(
    long Index, double[] Settings, Estimate[] Objectives, LimitVerdict[] Limits)
{
    /// <summary>Display name of a preset or of the current configuration. It is null for other cells.</summary>
    public string? Name { get; init; }

    /// <summary>The result of varying the assumed inputs, or null if only the stated values were simulated.</summary>
    public AssumptionCheck? Assumptions { get; init; }

    /// <summary>The cell's rows in the table of check results.</summary>
    internal IReadOnlyList<CaseCheck> Checks { get; init; } = [];

    /// <summary>The rows in which a check has found something against the cell.</summary>
    internal IReadOnlyList<CaseCheck> Objections { get; init; } = [];

    /// <summary>True if a check is only presumed to reject the cell, because it has rejected several others.</summary>
    internal bool IsSkipped { get; init; }

    /// <summary>True if a loss breaches its limit at its peak. No assumed input is then to blame.</summary>
    internal bool BreachesAtPeak =>
        Checks.Any(check => check.Reason?.Code is FindingCode.PeakExceedsLimit or FindingCode.FreeCredit);

    /// <summary>True if the cell meets the limits, but a check has found a condition on which that rests.</summary>
    internal bool IsConditional => HasObjection(CaseOutcome.Conditional) && MeetsLimits && IsTested;

    /// <summary>True if the cell passes at the stated values, and is shown to when the assumed inputs vary.</summary>
    internal bool HoldsAcrossRanges => Assumptions is { Holds: true } && MeetsLimits && IsTested && !IsConditional;

    /// <summary>True if the cell meets its limits, but its assumed inputs have not been varied.</summary>
    internal bool PassesOnlyAtStatedValues => Assumptions is null && Limits.Length > 0 && MeetsLimits && IsTested;

    /// <summary>Label with the cell number, followed by the display name if there is one.</summary>
    public string Title => string.Create(
        CultureInfo.InvariantCulture, $"configuration {Index}{(Name is null ? "" : ", ")}{Name}");

    /// <summary>False for an extra cell outside the sweep, such as a preset.</summary>
    public bool IsSwept { get; init; } = true;

    /// <summary>
    /// The results of the stress cases, in campaign order. It is empty if the stress cases were skipped because the
    /// cell fails the base case.
    /// </summary>
    public IReadOnlyList<StressCaseResult> StressCases { get; init; } = [];

    /// <summary>
    /// True if racing ended the evaluation early (see <see cref="CellResult.IsStopped"/>). Such a cell never passes.
    /// </summary>
    public bool IsStopped { get; init; }

    /// <summary>The results of the tactics that searches found, as far as they were evaluated in this cell.</summary>
    /// <remarks>
    /// A result in the base case affects <see cref="Verdict"/> directly. One in a stress case affects that entry of
    /// <see cref="StressCases"/> (see <see cref="AttackConstraints"/>).
    /// </remarks>
    public IReadOnlyList<AttackCaseResult> AttackCases { get; init; } = [];

    /// <summary>True if the tactic searches reached their limit of rounds without a search against this cell.</summary>
    public bool LacksTacticSearch { get; init; }

    /// <summary>The verdict of the tactics in the base case. More paths of the sweep cannot change it.</summary>
    internal Verdict AttackVerdict => AttackConstraints.FindWorst(AttackCases, stressCase: null)?.Verdict
        ?? (LacksTacticSearch ? Verdict.Undecided : Verdict.Pass);

    /// <summary>
    /// True if every limit is met at 95 % confidence in the base case and in every stress case, whichever known tactic
    /// an attacker uses. It is also true if there are no limits. A pass needs the checks too.
    /// </summary>
    internal bool MeetsLimits => !IsStopped && !LacksConfirmation && PassesRequiredCases
        && AttackVerdict == Verdict.Pass && Array.TrueForAll(Limits, limit => limit.Verdict == Verdict.Pass);

    /// <summary>The attacks that cannot take effect in this cell because of how the scenario is set up, for example a
    /// horizon that ends before the attack does. Attacks that the configuration itself deters are not listed.</summary>
    public IReadOnlyList<string> InfeasibleAttacks { get; init; } = [];

    /// <summary>The reason why a check found that the scenario hides a loss, or null.</summary>
    public Finding? HiddenLoss => ListReasons(CaseOutcome.NotTested).FirstOrDefault();

    /// <summary>The findings on the limits that the cell needs in order to pass.</summary>
    internal IEnumerable<Finding> MissingLimits => Objections.SelectMany(result => result.MissingLimits)
        .Concat(Change?.MissingLimits ?? []).Select(finding => finding with { Cell = Index });

    /// <summary>The comparison with the current configuration, or null if none was made.</summary>
    public ChangeCheck? Change { get; init; }

    /// <summary>True if the cell is a proposal that is adopted whether or not it meets the limits.</summary>
    public bool IsRiskReduction => Change is { LowersRisk: true, Untested.Count: 0, MissingLimits.Count: 0 };

    /// <summary>The indices of the limits whose breach this proposal inherits from the current configuration.</summary>
    public IReadOnlyList<int> InheritedLimits { get; init; } = [];

    /// <summary>The cell as judged and checked without <see cref="InheritedLimits"/>, or null if there are none.
    /// </summary>
    public EvaluatedCell? WithoutInherited { get; init; }

    /// <summary>True if the scenario lets every attack and change take effect, and hides no loss.</summary>
    internal bool IsTested =>
        InfeasibleAttacks.Count == 0 && !HasObjection(CaseOutcome.NotTested) && Change?.Untested is null or [];

    /// <summary>True if fresh paths did not confirm the pass in the sweep. The cell is then undecided.</summary>
    internal bool LacksConfirmation => Objections.Any(result => result.Check == PassCheck.Confirmation);

    /// <summary>True if the limits are met in every stress case that was run.</summary>
    internal bool PassesRequiredCases => StressCases.All(result => result.IsAccepted);

    /// <summary>True if a stress case fails at 95 % confidence.</summary>
    internal bool FailsRequiredCases => StressCases.Any(result => result.Fails);

    /// <summary>
    /// Overall verdict of all limits. It is undecided if the cell neither passes nor fails at 95 % confidence.
    /// </summary>
    internal Verdict Verdict
    {
        get
        {
            if (MeetsLimits)
            {
                return Verdict.Pass;
            }

            var fails = FailsRequiredCases || AttackVerdict == Verdict.Fail
                || Array.Exists(Limits, limit => limit.Verdict == Verdict.Fail);
            return fails ? Verdict.Fail : Verdict.Undecided;
        }
    }

    /// <summary>
    /// The smallest <see cref="LimitVerdict.Margin"/> of any limit in the base case or a stress case.
    /// </summary>
    public double Margin => Limits.Concat(StressCases.SelectMany(result => result.Limits))
        .Select(limit => limit.Margin)
        .DefaultIfEmpty()
        .Min();

    /// <summary>
    /// Batch residuals of each of <see cref="Objectives"/> (see <see cref="BatchResiduals"/>), or empty if unavailable.
    /// </summary>
    public IReadOnlyList<float[]> Residuals { get; init; } = [];

    /// <summary>The stress cases that clearly break the cell, as they are written or with a searched tactic.</summary>
    public IEnumerable<StressCaseResult> BrokenCases => StressCases.Where(result => result.Fails);

    /// <summary>Returns the first reason that a check states against the cell, or null.</summary>
    public Finding? FindObjection() =>
        HiddenLoss ?? ListReasons(CaseOutcome.Conditional).Concat(MissingLimits).FirstOrDefault();

    /// <summary>Returns the reasons that the objections with some outcome state, apart from missing limits.</summary>
    internal IEnumerable<Finding> ListReasons(CaseOutcome outcome) => Objections
        .Where(result => result.Outcome == outcome).Select(result => result.Reason).OfType<Finding>()
        .Select(reason => reason with { Cell = Index });

    private bool HasObjection(CaseOutcome outcome) => Objections.Any(result => result.Outcome == outcome);
}

/// <summary>The result of a cell in one stress case.</summary>
/// <param name="Name">The name of the stress case.</param>
/// <param name="Objectives">Estimate of each objective.</param>
/// <param name="Limits">The verdict of each limit.</param>
/// <param name="IsAccepted">True if the case passes at 95 % confidence.</param>
public sealed record StressCaseResult(string Name, Estimate[] Objectives, LimitVerdict[] Limits, bool IsAccepted)
{
    /// <summary>True if medians replace the tail statistics of the objectives and limits.</summary>
    public bool UsesMedians => Limits is [{ UsesMedian: true }, ..];

    /// <summary>The tactic whose results <see cref="Limits"/> judges, or null for the tactics in the file.</summary>
    public AttackCaseResult? Attack { get; init; }

    /// <summary>True if the case neither passes nor fails at 95 % confidence.</summary>
    public bool IsInconclusive => !IsAccepted && !Array.Exists(Limits, limit => limit.Verdict == Verdict.Fail);

    /// <summary>True if a limit fails at 95 % confidence.</summary>
    public bool Fails => !IsAccepted && !IsInconclusive;
}
