using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Starters.Lending;
using static ScenarioGrid.Engine.Yaml.YamlText;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Systems;

/// <summary>A lender of a <see cref="CoupledSystem"/>, with the markets that it needs.</summary>
internal sealed class SystemLender : SystemProtocol
{
    /// <summary>The share of a loss limit that further claims on a stolen token may add to it (assumed).</summary>
    private const double UnsimulatedShare = 0.1;

    /// <param name="member">The lender.</param>
    /// <param name="assets">The markets of all assets.</param>
    /// <param name="bridgedMarkets">The markets of the tokens that bridges back.</param>
    public SystemLender(SystemMember member, SystemAssets assets, IReadOnlyCollection<string> bridgedMarkets)
        : base(member)
    {
        var own = member.Book!;
        LossLimit = new BookExposure(own, largestAccounts: 0).DefaultLimit;
        Book = own with { Assets = [.. own.Assets.Select(a => a with { Factor = assets.GetMarket(a.Name) })] };

        // A full or frozen reserve counts too, because a later snapshot may open it.
        var reserves = BookReserves.Get(Book);
        var bridged = reserves.All.Where(reserve => bridgedMarkets.Contains(reserve.Asset.Factor))
            .OrderByDescending(reserve => ReserveFigure.OpenCredit.Compute(reserves, reserve));
        Bridged = [.. bridged.Select(reserve => reserve.Asset)];

        var totals = AssetExposure.Compute(Book);
        var used = totals.Where(total =>
            total.Supplied + total.Borrowed > 0 || Bridged.Contains(total.Asset) || assets.IsStated(total.Asset.Name));
        Value = totals.Sum(total => total.Supplied + total.Borrowed);
        Material = [.. totals.Where(t => t.Supplied + t.Borrowed >= MaterialShare * Value).Select(t => t.Asset)];
        Priced = [.. used.Where(total => total.Asset.Factor != BookAsset.DollarFactor)];

        string GetKey(BookAsset asset)
        {
            var factor = own.Assets[own.IndexOfAsset(asset.Name)].Factor;
            return assets.GetFactorMarket(factor) == asset.Factor ? factor : asset.Name;
        }

        Slots = [.. Priced.Select(total => (GetKey(total.Asset), total.Asset.Factor)).Distinct()];
    }

    /// <summary>Its book, in which the factor of each asset is its market in the system.</summary>
    public PositionBook Book { get; }

    /// <summary>The assets that make up a material share of its deposits and debt.</summary>
    public BookAsset[] Material { get; }

    /// <summary>The assumed limit on its further bad debt, in dollars.</summary>
    public double LossLimit { get; }

    /// <summary>The totals of the assets that need an oracle and a venue.</summary>
    public AssetExposure[] Priced { get; }

    /// <summary>The listed assets that a bridge backs, with the most open credit first.</summary>
    public BookAsset[] Bridged { get; }

    /// <summary>Returns the factors that move its prices, directly or through a peg, with its own holdings.</summary>
    public StarterFactor[] Restrict(StarterFactor[] factors)
    {
        var underlyings = factors.Where(factor => Uses(factor.Name)).Select(factor => factor.Underlying?.Name).ToList();
        return [.. factors.Where(factor => Uses(factor.Name) || underlyings.Contains(factor.Name))
            .Select(factor => factor with { Assets = Array.FindAll(Priced, t => t.Asset.Factor == factor.Name) })];
    }

    /// <inheritdoc/>
    public override double GetValue(string market) =>
        Priced.Where(total => total.Asset.Factor == market).Sum(total => total.Supplied + total.Borrowed);

    /// <inheritdoc/>
    public override bool NeedsOracle(StarterFactor factor, StarterFactor[] factors)
    {
        var pledged = Priced.Where(total => total.Asset.Factor == factor.Name)
            .Where(total => Book.IsCollateral(Book.IndexOfAsset(total.Asset.Name))).Sum(total => total.Supplied);
        return pledged > LossLimit && factor.LacksOracle(factors, Member.IsMorpho, lookAlikes: []);
    }

    /// <summary>Returns the attack on an oracle that can stay above the market, if it has one.</summary>
    public IEnumerable<(string Name, string Entry)> ListAttacks(SystemWiring wiring)
    {
        var name = $"{Member.Name}-stale";
        foreach (var attack in FindAttacks(wiring).Where(found => found.Asset.Factor == FindPledged(wiring)!.Factor))
        {
            var slots = $"lending: {Member.Name}, venue: {wiring.GetName("router", attack.Factor.Name, Member)}";
            yield return (name, $"- {{at: 6h, name: {name}, attack: stale-price-borrow, {slots}}}");
        }
    }

    /// <inheritdoc/>
    public override void AddTo(CampaignWriter writer, SystemWiring wiring)
    {
        var hasFactors = Member.HasFactors;
        var pledged = hasFactors && FindPledged(wiring) is { } asset ? $"attackAsset: {Quote(asset.Name)}" : null;
        var policy = Member.LeavesUnset("policy") ? "policy: passive" : null;
        var feed = Member.IsMaker ? "osm" : "feed";
        var oracles = Connect("oracle", hasFactors, market => wiring.GetName(feed, market, Member));
        var routers = Connect("router", hasFactors, market => wiring.GetName("router", market, Member));
        writer.Instances.Add(Member.Format(policy, pledged, oracles, routers));
        AddLimits(writer, wiring.Question);
    }

    private StarterAttack[] FindAttacks(SystemWiring wiring) =>
        StarterAttack.Find(Book, Restrict(wiring.Factors).Where(factor => factor.Assets.Count > 0), wiring.Question);

    private BookAsset? FindPledged(SystemWiring wiring) =>
        Bridged.FirstOrDefault() ?? FindAttacks(wiring).FirstOrDefault()?.Asset;

    private void AddLimits(CampaignWriter writer, StarterQuestion question)
    {
        var name = Member.Name;
        var rule = new LendingLimits(name, Book, question);
        writer.Limits.Add(rule.LimitBadDebt(Member.GetValue("initialBadDebt")));

        // An amount that the user has stated stays, even if it is too low.
        foreach (var (asset, loss) in rule.ListUnaccepted().Where(i => !question.Policy.Accepted.ContainsKey(i.Asset)))
        {
            if (loss is Quantity.None)
            {
                var remedy = "Add supply caps or the column 'cash' to its assets, and for Morpho 'reallocatable'.";
                writer.Missing.Add(new MissingFact($"a bound on the loss of {name} if {asset} fails", remedy));
            }
            else
            {
                var amount = $"{MissingOptions.SuggestAmount(loss)} USD";
                writer.Propose($"{name}.failureLoss.{asset}", $"<= {amount}", $"the loss if {asset} fails, plus 5 %");
            }
        }

        writer.Limits.AddRange(rule.LimitFailureLosses());

        // Attackers pledge only one claim on a stolen token.
        var bound = $"< {Dollars(UnsimulatedShare * LossLimit / Math.Max(Bridged.Length - 1, 1))}";
        writer.Limits.AddRange(Bridged.Skip(1).Select(asset => new StarterLimit(
            $"{name}.openCredit.{asset.Name}", bound, "ASSUMED: what an attacker may borrow in addition")));
    }
}
