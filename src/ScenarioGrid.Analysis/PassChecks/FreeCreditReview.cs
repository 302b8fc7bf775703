using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using static ScenarioGrid.Kernel.Components.WellKnownNames;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The findings on the <see cref="FreeCredit"/> of one case.</summary>
/// <param name="inspector">The simulations of the cell.</param>
/// <param name="required">The case.</param>
/// <param name="wired">The campaign as the case wires it, with all its measures.</param>
internal sealed class FreeCreditReview(CellInspector inspector, RequiredCase required, Campaign wired)
{
    /// <summary>The most paths on which the cause of a breach is looked for (assumed).</summary>
    private const int MaxPaths = 128;

    /// <summary>The paths that show free credit without a limit (assumed).</summary>
    private const int ScreeningPaths = 2 * CellInspector.ScreeningPaths;

    /// <summary>The share of the paths that may have more free credit than the reported one.</summary>
    private const double Tail = 0.05;

    /// <summary>The loss in dollars that is treated as rounding error.</summary>
    private const double Negligible = 1;

    /// <summary>The resources of the offered attack, which let only the lender and the venue bound it.</summary>
    private const string AmpleResources = "budget: 1B USD, speed: 100M USD/s";

    private IReadOnlySet<string> Unused =>
        field ??= UnusedAlternatives.Find(new ScenarioPlan(inspector.Campaign), required.Request.Settings);

    /// <summary>Returns true if free credit can count against a limit.</summary>
    public static bool CanBreach(Campaign campaign, LimitSpec limit) =>
        WorstValues.FindTermsWithPeaks(campaign, limit).Any()
        || campaign.GetTerms(limit).Any(term => campaign.Measures[term].Port.Name == Ports.PeakBadDebt);

    /// <summary>Returns a finding for each instance whose free credit counts against no limit.</summary>
    public List<Finding> FindUnlimited()
    {
        var counting = wired with { Limits = [.. wired.Limits.Where(limit => CanBreach(wired, limit))] };
        var owners = CreditReport.FindOwners(wired).ToHashSet();
        var losses = wired.Measures.Where(loss => loss is { IsSum: false, Slot: null, Port.Name: Ports.BadDebt });
        var unlimited = losses
            .Where(loss => owners.Contains(loss.Instance) && !LossCoverage.IsLimited(counting, loss))
            .Where(loss => !Unused.Contains(wired.Instances[loss.Instance].Name)).ToList();
        var reports = (unlimited.Count == 0 ? [] : Simulate(ScreeningPaths))
            .Where(report => report[CreditFact.Loss][FindTailPath(report)] > Negligible);
        var findings =
            from report in reports
            join loss in unlimited on (report.Instance, report.Case) equals (loss.Instance, loss.Case)
            let missing = MissingLimit.Create(wired, loss, "p95", report[CreditFact.Loss].Max())
            select Describe(report, FindTailPath(report)) with { Missing = missing };
        return [.. findings];
    }

    /// <summary>Returns the finding on the largest free credit, or null if there is none.</summary>
    /// <param name="limit">The limit that is breached. The instances and the named cases of its terms come first.
    /// </param>
    public Finding? FindLargest(LimitSpec limit)
    {
        var terms = wired.GetTerms(limit).Select(term => wired.Measures[term]).ToList();
        var reports = Simulate(MaxPaths).Where(report => report[CreditFact.Loss].Max() > Negligible)
            .Where(report => terms.Exists(term => term.Case == report.Case));
        var largest = reports.OrderByDescending(report => terms.Exists(term => term.Instance == report.Instance))
            .ThenByDescending(report => report[CreditFact.Loss].Sum()).FirstOrDefault();
        if (largest is null)
        {
            return null;
        }

        var losses = largest[CreditFact.Loss];
        var path = FindTailPath(largest);
        return Describe(largest, losses[path] > Negligible ? path : Array.IndexOf(losses, losses.Max()));
    }

    /// <summary>Returns the venue of the token that an oracle prices, or null if it cannot be pledged.</summary>
    private static string? FindPledgeVenue(InstanceSpec owner, string oracleSlot)
    {
        var role = PledgeSlots.GetOracle(owner.Kind);
        var isPledged = owner.Kind.FindPort(Ports.AttackCollateral) is not null
            && oracleSlot.StartsWith(role, StringComparison.Ordinal);
        var routerSlot = oracleSlot.Replace(role, PledgeSlots.GetRouter(owner.Kind), StringComparison.Ordinal);
        return isPledged && owner.Slots.GetValueOrDefault(routerSlot) is [var venue] ? venue : null;
    }

    private static int FindTailPath(CreditReport report)
    {
        var losses = report[CreditFact.Loss];
        return losses.Index().OrderByDescending(path => path.Item).ElementAt((int)(Tail * losses.Length)).Index;
    }

    private IEnumerable<CreditReport> Simulate(int paths) => CreditReport.FindOwners(wired).Any()
        ? CreditReport.Read(wired, inspector.Run(CreditReport.CreateRequest(required.Request, paths))[0])
        : [];

    private Finding Describe(CreditReport report, int path)
    {
        var owner = wired.Instances[report.Instance];
        var analysis = new ExactAnalysis(new ScenarioPlan(inspector.Campaign), required.Request.Settings);
        var slots = FreeCredit.Find(analysis.Instances[report.Instance].Start()!)!.OracleSlots;
        var slot = slots[(int)report[CreditFact.Oracle][path]];
        var isStaged = report[CreditFact.IsStaged][path] > 0;
        var ratio = report[CreditFact.Ratio][path];
        var gap = new OracleGap(owner.Name, owner.Slots[slot][0]);
        var book = owner.Kind.Data.OfType<PositionBook>().FirstOrDefault();
        var asset = (int)report[CreditFact.Asset][path] is >= 0 and var index ? book?.Assets[index].Name : null;
        if (!isStaged && ratio > 1 && FindPledgeVenue(owner, slot) is { } venue)
        {
            var first = report[CreditFact.Onset].Where((_, other) => report[CreditFact.Loss][other] > 0).Min();
            gap = gap with
            {
                Attack = $"{{at: {QuantityFormat.Text(FindOnset(report.Case, first), Second.Info)}, attack: "
                    + $"stale-price-borrow, lending: {owner.Name}, venue: {venue}, {AmpleResources}}}",
                AttackAsset = asset is null || asset == book!.Pricing?.AttackAsset ? null : YamlText.Quote(asset),
            };
        }

        var finding = new Finding(FindingCode.FreeCredit, FindingSeverity.Error)
        {
            Subject = $"{owner.Name}.{Ports.BadDebt}",
            Parent = required.Id.StressCase,
            Gap = gap,
        };
        return finding.With("takes", report[CreditFact.Loss][path]).With("ratio", ratio)
            .With("time", report[CreditFact.Onset][path]).With("isStaged", isStaged ? 1 : null);
    }

    /// <summary>Returns a time before a gap on any path: the onset of the first shock, or else the start.</summary>
    private double FindOnset(int namedCase, double firstGap)
    {
        var shocks = new ScenarioPlan(inspector.Campaign).InCase(namedCase).GetShocks(required.Request.Settings);
        var onsets = shocks.Where(shock => shock.Timing.Severity > 0).Select(shock => shock.Timing.Onset);
        return onsets.Where(onset => onset <= firstGap).DefaultIfEmpty().Min();
    }
}
