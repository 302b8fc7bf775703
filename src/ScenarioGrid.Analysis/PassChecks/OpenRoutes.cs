using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>An attack route that withholds a pass in one case.</summary>
/// <param name="Case">The case.</param>
/// <param name="Figure">The figure of the route's instance whose limit would accept it.</param>
/// <param name="Finding">The route's figures, and the values of any assumed inputs that open it.</param>
internal sealed record OpenRoute(RequiredCase Case, FigureTerm Figure, Finding Finding);

/// <summary>The open routes of one cell in all its cases, at the start and under their stresses.</summary>
/// <remarks>
/// A route is only as certain as the inputs of its formula. It is therefore reviewed again at the corners of the
/// listed assumptions, and at the adverse end of each default that its kind declares uncertain.
/// </remarks>
internal sealed class OpenRoutes(Campaign campaign, List<RequiredCase> cases)
{
    /// <summary>The draws of the assumed inputs that estimate the mean of a figure (assumed).</summary>
    private const int Draws = 32;

    private readonly ScenarioPlan _plan = new(campaign);

    /// <summary>True if a route is open at the stated values.</summary>
    public bool ExistAsStated => Stated.Exists(
        required => new RouteReview(_plan, required.Request.Settings, GetScope(required)).Open.Count > 0);

    /// <summary>The cases with the tactics in the file. A route does not depend on searched ones.</summary>
    private List<RequiredCase> Stated => field ??= campaign.Instances.Any(spec => spec.Kind.HasAttackRoutes)
        ? cases.FindAll(required => required.Tactic is null)
        : [];

    /// <summary>The attacks that occur in any named case of any required case.</summary>
    private HashSet<string> Attacks => field ??= [.. campaign.NamedCases.SelectMany((_, index) => ListAttacks(index))];

    private List<OpenRoute> All => field ??= [.. Stated.SelectMany(Review)];

    /// <summary>Returns the limit that would accept each instance's open routes, if its figure is known.</summary>
    public List<Finding> SuggestLimits()
    {
        var worst = All.DistinctBy(route => route.Figure).ToArray();
        var ceilings = worst.Length > 0 ? EstimateCeilings(Array.ConvertAll(worst, route => route.Figure)) : [];
        var findings = new List<Finding>();
        foreach (var (route, ceiling) in worst.Zip(ceilings).Where(pair => pair.Second is not null))
        {
            var missing = MissingLimit.Create(route.Figure.Name, ceiling!.Value, Usd.Info);
            findings.Add(route.Finding with { Parent = route.Case.Id.StressCase, Missing = missing });
        }

        return findings;
    }

    /// <summary>Returns the first route that stays open once the suggested limits are added, or null.</summary>
    public OpenRoute? FindUnsettled(List<Finding> suggested) =>
        All.Find(route => !suggested.Exists(finding => finding.Missing!.Figure == route.Figure.Name));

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

    private IEnumerable<string> ListAttacks(int namedCase)
    {
        var plan = _plan.InCase(namedCase);
        var schedules = Stated.ConvertAll(required => plan.GetSchedule(required.Request.Settings));
        return plan.Campaign.Instances.Where(spec => spec.Kind.IsAttack).Select(spec => spec.Name)
            .Where(name => schedules.Exists(schedule => schedule.Of(name).Severity > 0));
    }

    private RouteScope GetScope(RequiredCase required) =>
        new(Attacks, UnusedAlternatives.Find(_plan, required.Request.Settings));

    private IEnumerable<OpenRoute> Review(RequiredCase required)
    {
        var scope = GetScope(required);
        var stated = new RouteReview(_plan, required.Request.Settings, scope);
        var open = stated.Open.ConvertAll(route => new OpenRoute(required, route.Figure, route.Finding));
        open.AddRange([.. ReviewUnderStress(required, scope, stated)]);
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
            var review = new RouteReview(plan, plan.Cells.Settings(0), scope);
            foreach (var (figure, finding) in review.Open)
            {
                if (stated.Narrow.Contains(finding.Subject!) || !stated.Contains(finding.Subject!))
                {
                    var withInputs = changes.Aggregate(finding, (known, input) => known.With(input.Key, input.Value));
                    opened.Add(new OpenRoute(required, figure, withInputs));
                }
            }
        }

        return open.Concat(opened);
    }

    /// <summary>Returns the routes that the shocks of any named case open or enlarge.</summary>
    private IEnumerable<OpenRoute> ReviewUnderStress(RequiredCase required, RouteScope scope, RouteReview stated)
    {
        var settings = required.Request.Settings;
        var states = campaign.NamedCases.Select((_, index) => new StressedState(_plan.InCase(index), settings));
        bool IsKnown(Finding route) => stated.Open.Exists(
            known => known.Finding.Subject == route.Subject && !(GetAmount(route) > GetAmount(known.Finding)));
        return
            from stress in states.Where(state => !state.IsCalm)
            from route in new RouteReview(_plan, settings, scope, stress).Open
            where !IsKnown(route.Finding)
            select new OpenRoute(required, route.Figure, route.Finding.With("isStressed", 1));
    }

    private static double? GetAmount(Finding route) => route.GetFigure("takes") ?? route.GetFigure("maxTakes");

    private VariedCase CreateVariedCase(RequiredCase required) => new(_plan, required.Id.StressCase, required.Request);

    private ScenarioPlan CreatePlan(VariedCase varied, IEnumerable<InputOverride> changes) =>
        CaseSimulator.CreatePlan(campaign, varied.Stated with { Overrides = [.. changes], KeepsTimeGrid = true });

    /// <summary>Returns the values that limits on some figures must exceed. An unknown one is null.</summary>
    /// <remarks>Such a limit applies in every case, and must also hold when the assumed inputs vary.</remarks>
    private IEnumerable<double?> EstimateCeilings(FigureTerm[] terms)
    {
        double?[] Compute(ScenarioPlan plan, double[] settings)
        {
            var figures = new CaseFigures(plan, settings);
            var values = terms.Select(term => figures.IsValid ? figures.GetValue(term) : null);
            return [.. values.Select(value => value < double.PositiveInfinity ? value : null)];
        }

        double?[] ComputeWith(VariedCase varied, IEnumerable<InputOverride> changes)
        {
            var plan = CreatePlan(varied, changes);
            return Compute(plan, plan.Cells.Settings(0));
        }

        var stated = Stated.ConvertAll(required => Compute(_plan, required.Request.Settings));
        var worst = CreateVariedCase(Stated[stated.Index().MaxBy(losses => losses.Item.Sum()).Index]);
        var corners = new AdverseCorner(worst).ListChanged().ConvertAll(at => ComputeWith(worst, worst.Set(at)));
        var draws = Enumerable.Range(0, Draws).Select(n => ComputeWith(worst, worst.Set(worst.Draw(n)))).ToList();
        foreach (var index in Enumerable.Range(0, terms.Length))
        {
            // A route that only an assumed input or a stress opens has the figure 0 as stated.
            var opened = All.Where(
                route => route.Figure == terms[index] && terms[index].Figure == ExactFigure.PricedLoss)
                .Max(route => GetAmount(route.Finding));
            var values = stated.Concat(corners).Select(losses => losses[index]);
            var ceiling = values.Concat([draws.Average(losses => losses[index]), opened]).Max();
            yield return stated.TrueForAll(losses => losses[index] is not null) && ceiling > 0 ? ceiling : null;
        }
    }
}
