using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>An attack route that withholds a pass in one case.</summary>
/// <param name="Case">The case.</param>
/// <param name="Owner">The name of the instance that has the route.</param>
/// <param name="Finding">The route's figures, and the values of any assumed inputs that open it.</param>
internal sealed record OpenRoute(RequiredCase Case, string Owner, Finding Finding);

/// <summary>The open routes of one cell in all its cases, as stated and under the assumptions.</summary>
/// <remarks>
/// A route is only as certain as the inputs of its formula. It is therefore reviewed again at the corners of the
/// listed assumptions, and at the adverse end of each default that its kind declares uncertain.
/// </remarks>
internal sealed class OpenRoutes(Campaign campaign, List<RequiredCase> cases)
{
    /// <summary>The draws of the assumed inputs that estimate the mean of an annual loss (assumed).</summary>
    private const int Draws = 32;

    private readonly ScenarioPlan _plan = new(campaign);

    /// <summary>True if a route is open at the stated values.</summary>
    public bool ExistAsStated => Stated.Exists(required => ReviewAsStated(required).Open.Count > 0);

    /// <summary>The cases with the tactics in the file. A route does not depend on searched ones.</summary>
    private List<RequiredCase> Stated => field ??= campaign.Instances.Any(spec => spec.Kind.HasAttackRoutes)
        ? cases.FindAll(required => required.Tactic is null)
        : [];

    /// <summary>The shocks and attacks that occur in each named case of any required case.</summary>
    private List<string>[] Stress => field ??= [.. campaign.NamedCases.Select((_, index) => ListStress(index))];

    private List<OpenRoute> All => field ??= [.. Stated.SelectMany(Review)];

    /// <summary>Returns a limit on the annual loss of each instance that needs one, if that loss is known.</summary>
    public List<Finding> SuggestLimits()
    {
        var rated = All.Where(route => route.Finding.Code == FindingCode.RouteNotLimited).DistinctBy(r => r.Owner);
        var findings = new List<Finding>();
        foreach (var (owner, ceiling) in EstimateAnnualLosses([.. rated.Select(route => route.Owner)]))
        {
            var route = rated.First(candidate => candidate.Owner == owner);
            var missing = MissingLimit.Create($"{owner}.{ExactFigure.AnnualLoss}", ceiling, Usd.Info);
            findings.Add(route.Finding with { Parent = route.Case.Id.StressCase, Missing = missing });
        }

        return findings;
    }

    /// <summary>Returns the first route that stays open once the suggested limits are added, or null.</summary>
    public OpenRoute? FindUnsettled(List<Finding> suggested)
    {
        var limited = All.IntersectBy(suggested.Select(finding => finding.Subject), route => route.Finding.Subject);
        var owners = limited.Select(route => route.Owner).ToHashSet();
        return All.Find(route => route.Finding.Code == FindingCode.RouteProfitable || !owners.Contains(route.Owner));
    }

    private static double? GetAnnualLoss(ExactAnalysis analysis, string owner) =>
        analysis.FindFigure(owner, ExactFigure.AnnualLoss)?.Compute() is { } loss
            && double.IsFinite(loss) ? loss : null;

    /// <summary>Returns the changes of inputs under which the routes of a case are reviewed again.</summary>
    private IEnumerable<InputOverride[]> ListVariations(VariedCase varied, bool includesDefaults)
    {
        var corners = new AdverseCorner(varied).ListChanged().Select(values => varied.Set(values).ToArray());
        var uncertain = varied.Assumptions
            .Where(input => includesDefaults && input is { IsListed: false, IsUncertain: true })
            .Where(input => _plan.WiringVariants.Declared.IndexOf(input.Range.Owners[0]) >= 0);
        var ends = uncertain.Select(input => input.Set(input.Ends[0]).ToArray());
        return ends.Concat(corners.OrderBy(changes => changes.Length));
    }

    private List<string> ListStress(int namedCase)
    {
        var plan = _plan.InCase(namedCase);
        var schedules = Stated.ConvertAll(required => plan.GetSchedule(required.Request.Settings));
        var attacks = plan.Campaign.Instances.Where(spec => spec.Kind.IsAttack).Select(spec => spec.Name);
        var names = attacks.Concat(plan.Campaign.Shocks.Select(shock => shock.Name));
        return [.. names.Where(name => schedules.Exists(schedule => schedule.Of(name).Severity > 0))];
    }

    private RouteReview ReviewAsStated(RequiredCase required) => new(_plan, required.Request.Settings, Stress);

    private IEnumerable<OpenRoute> Review(RequiredCase required)
    {
        var stated = ReviewAsStated(required);
        var open = stated.Open.ConvertAll(route => new OpenRoute(required, route.Owner, route.Finding));
        if (stated.Narrow.Count == 0 && campaign.Assumptions.Count == 0)
        {
            return open;
        }

        var varied = CreateVariedCase(required);
        var opened = new List<OpenRoute>();

        // A listed assumption can also create a route, such as a wider band of a feed.
        foreach (var changes in ListVariations(varied, includesDefaults: stated.Narrow.Count > 0))
        {
            var plan = CreatePlan(varied, changes);
            var review = new RouteReview(plan, plan.Cells.Settings(0), Stress);
            foreach (var (owner, finding) in review.Open)
            {
                if (stated.Narrow.Contains(finding.Subject!) || !stated.Contains(finding.Subject!))
                {
                    var withInputs = changes.Aggregate(finding, (known, input) => known.With(input.Key, input.Value));
                    opened.Add(new OpenRoute(required, owner, withInputs));
                }
            }
        }

        return open.Concat(opened);
    }

    private VariedCase CreateVariedCase(RequiredCase required) => new(_plan, required.Id.StressCase, required.Request);

    private ScenarioPlan CreatePlan(VariedCase varied, IEnumerable<InputOverride> changes) =>
        CaseSimulator.CreatePlan(campaign, varied.Stated with { Overrides = [.. changes], KeepsTimeGrid = true });

    /// <summary>Returns the figures that limits on some annual losses must exceed. Unknown ones are omitted.</summary>
    /// <remarks>Such a limit applies in every case, and must also hold when the assumed inputs vary.</remarks>
    private IEnumerable<(string Owner, double Ceiling)> EstimateAnnualLosses(string[] owners)
    {
        double?[] Compute(ExactAnalysis analysis) => Array.ConvertAll(owners, owner => GetAnnualLoss(analysis, owner));
        if (owners.Length == 0)
        {
            yield break;
        }

        var stated = Stated.ConvertAll(required => Compute(new ExactAnalysis(_plan, required.Request.Settings)));
        var varied = CreateVariedCase(Stated[stated.Index().MaxBy(losses => losses.Item.Sum()).Index]);
        double?[] ComputeAt(double[] values)
        {
            var plan = CreatePlan(varied, varied.Set(values));
            var figures = new CaseFigures(plan, plan.Cells.Settings(0));
            return figures.IsValid ? Compute(figures.Analysis) : new double?[owners.Length];
        }

        var corners = new AdverseCorner(varied).ListChanged().ConvertAll(ComputeAt);
        var draws = Enumerable.Range(0, Draws).Select(number => ComputeAt(varied.Draw(number))).ToList();
        foreach (var (index, owner) in owners.Index().Where(o => stated.TrueForAll(all => all[o.Index] is not null)))
        {
            var mean = draws.Average(losses => losses[index]);
            yield return (owner, stated.Concat(corners).Select(losses => losses[index]).Append(mean).Max() ?? 0);
        }
    }
}
