using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using Ports = ScenarioGrid.Kernel.Components.WellKnownNames.Ports;
using Slots = ScenarioGrid.Kernel.Components.WellKnownNames.Slots;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>Where the money of a theft goes in one configuration. All amounts are means in dollars.</summary>
/// <remarks>
/// The victims' losses do not overlap. The flows do not add up to the value stolen, because the thief may keep tokens,
/// and a lender's bad debt includes the loans of honest borrowers.
/// </remarks>
/// <param name="Cell">The number of the configuration.</param>
/// <param name="Attack">The name of the attack that cashes out the stolen tokens.</param>
/// <param name="Case">The named case in which the victims lose most. It is empty without named cases.</param>
/// <param name="Source">The instance that is robbed.</param>
/// <param name="Stolen">The value that it loses.</param>
/// <param name="Victims">The loss of each party.</param>
public sealed record TheftSummary(
    long Cell, string Attack, string Case, string Source, double Stolen, IReadOnlyList<VictimLoss> Victims)
{
    /// <summary>The measures in which an attack divides a theft among its victims.</summary>
    private static readonly (string Port, string Party)[] Parties =
    [
        ("holderLoss", "Token holders"), ("lenderLoss", "Lenders to the thief"),
        ("liquidityLoss", "Buyers of stolen tokens"),
    ];

    /// <summary>The venue or router at which the thief sells, or null.</summary>
    public string? Venue { get; init; }

    /// <summary>The proceeds of the thief's sales.</summary>
    public double Proceeds { get; init; }

    /// <summary>The venues behind a router, with the largest share of their volume first.</summary>
    public IReadOnlyList<VenueShare> Venues { get; init; } = [];

    /// <summary>The lenders that accept the stolen token.</summary>
    public IReadOnlyList<TheftLender> Lenders { get; init; } = [];

    /// <summary>True if the horizon cuts the losses off, so that they are lower bounds.</summary>
    public bool IsPartial { get; init; }

    /// <summary>Returns the thefts of a configuration that have victims, largest first.</summary>
    internal static IEnumerable<TheftSummary> List(ReportData data, EvaluatedCell cell, bool isPartial)
    {
        var campaign = data.Campaign;
        var instances = data.Plan.WiringVariants.ResolveSlots(cell.Settings);
        var totals = campaign.Measures.Where(m => m is { IsSum: false, Port.Name: Ports.VictimLoss }).ToList();
        var measures = campaign.Measures.Where(_ => totals.Count > 0).ToLookup(measure => measure.BaseName);
        TheftSummary? Read(MeasureSpec total)
        {
            double? GetMean(string name) => measures[name].FirstOrDefault(m => m.Case == total.Case) is { } measure
                ? data.GetValue(cell.Index, measure.Name, "mean")
                : null;
            var named = campaign.NamedCases[total.Case].Name;
            return Create(cell.Index, instances[total.Instance], named, instances, GetMean);
        }

        var thefts = totals.Select(Read).OfType<TheftSummary>().Select(theft => theft with { IsPartial = isPartial });
        return thefts.OrderByDescending(theft => theft.Victims.Sum(victim => victim.Mean)).DistinctBy(t => t.Attack);
    }

    private static TheftSummary? Create(
        long cell, InstanceSpec attack, string namedCase, IReadOnlyList<InstanceSpec> instances,
        Func<string, double?> getMean)
    {
        IReadOnlyList<string> GetLinks(string? name, string slot) =>
            instances.FirstOrDefault(instance => instance.Name == name)?.Slots.GetValueOrDefault(slot) ?? [];
        double GetAmount(string name) => getMean(name) is >= InstanceLoss.MinLoss and var mean ? mean : 0;

        VictimLoss[] victims = [.. Parties.Select(p => new VictimLoss(p.Party, GetAmount($"{attack.Name}.{p.Port}")))];
        if (GetLinks(attack.Name, Slots.Target) is not [var source] || victims.All(victim => victim.Mean == 0))
        {
            return null;
        }

        var venue = GetLinks(attack.Name, Slots.Venue).ElementAtOrDefault(0);
        var volumes = GetLinks(venue, Slots.Venues).ToDictionary(name => name, n => GetAmount($"{n}.{Ports.Volume}"));
        var volume = volumes.Values.Sum();
        var shares = volumes.Where(_ => volume > 0).Select(entry => new VenueShare(entry.Key, entry.Value / volume));
        var lenders = GetLinks(attack.Name, "lenders").Select(name => new TheftLender(
            name, GetAmount($"{attack.Name}.borrowed.{name}"), GetAmount($"{name}.{Ports.BadDebt}"),
            GetAmount($"{name}.liquidated"), GetLinks(name, Slots.Router).ElementAtOrDefault(0)));
        return new TheftSummary(cell, attack.Name, namedCase, source, GetAmount($"{source}.stolen"), victims)
        {
            Venue = venue,
            Proceeds = GetAmount($"{attack.Name}.proceeds"),
            Venues = [.. shares.OrderByDescending(share => share.Share)],
            Lenders = [.. lenders],
        };
    }
}

/// <summary>The mean loss of one party to a theft, in dollars.</summary>
public sealed record VictimLoss(string Party, double Mean);

/// <summary>A venue's share of the volume behind a router. The volume includes liquidations and arbitrage.</summary>
public sealed record VenueShare(string Name, double Share);

/// <summary>A lender that accepts a stolen token. The amounts are means in dollars.</summary>
/// <param name="Name">The name of the lender.</param>
/// <param name="Borrowed">The thief's loans.</param>
/// <param name="BadDebt">The bad debt from all loans.</param>
/// <param name="Liquidated">The debt that is liquidated.</param>
/// <param name="Router">The venue or router at which it sells collateral, or null if it has several.</param>
public sealed record TheftLender(string Name, double Borrowed, double BadDebt, double Liquidated, string? Router);
