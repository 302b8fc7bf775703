using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Starters.Systems;

/// <summary>A first campaign for a <see cref="CoupledSystem"/>, to which each member contributes its part.</summary>
/// <param name="Text">The YAML.</param>
/// <param name="Notes">The messages about its missing facts, and about the unbound roles of its crises.</param>
public sealed record SystemCampaign(string Text, IReadOnlyList<string> Notes)
{
    /// <summary>The included file that defines the members which are not registered.</summary>
    public const string InstancesFile = "system.yaml";

    private const double Hour = 3600;

    /// <summary>Returns the campaign, or null after adding a sentence for each error.</summary>
    /// <param name="system">The instances.</param>
    /// <param name="catalog">The available kinds.</param>
    /// <param name="question">The options of the user.</param>
    /// <param name="errors">The collector of errors.</param>
    /// <exception cref="IOException">The file of markets cannot be read.</exception>
    public static SystemCampaign? Create(
        CoupledSystem system, ComponentCatalog catalog, SystemQuestion question, List<string> errors)
    {
        var wiring = new SystemWiring(system, FindFactors(system, question, errors), question.Terms);
        SystemTheft[] thefts = [.. system.Bridges.Select(bridge => new SystemTheft(bridge, wiring))];
        var funds = new SystemFunds(system, question.Covers);
        errors.AddRange([.. wiring.CheckDepths(), .. funds.Check(), .. FindObstacles(wiring, thefts)]);
        if (errors.Count > 0)
        {
            return null;
        }

        SystemCrisis[] crises = [.. question.Crises.Select(crisis => new SystemCrisis(crisis, wiring, thefts))];
        var writer = CreateWriter(system, question, crises.Select(c => c.GetEnd(catalog)).DefaultIfEmpty().Max());
        writer.Missing.AddRange(system.Unknowns.Concat(AskForOracles(wiring)));
        wiring.AddTo(writer, thefts);
        Array.ForEach(thefts, theft => theft.AddTo(writer, catalog));
        funds.AddTo(writer, wiring);

        var cases = new SystemCases(writer, wiring, thefts);
        cases.Add(crises);
        AddObjectives(writer, system, thefts, cases.Main);
        var missing = writer.Missing.Select(item => $"missing: {item.Fact}. {item.Remedy}");
        return new SystemCampaign(writer.Format(), [.. crises.SelectMany(crisis => crisis.Notes), .. missing]);
    }

    private static StarterFactor[] FindFactors(CoupledSystem system, SystemQuestion question, List<string> errors)
    {
        var problems = new DiagnosticBag();
        var fitted = question.MarketsFile is var (path, name) ? StarterCampaign.ReadMarkets(path, name, problems) : [];
        var oracles = question.Terms.Oracles;
        var factors = system.Assets.FindFactors(system.Lenders, system.Unlent, oracles, fitted, problems);
        errors.AddRange(problems.Sorted().Select(problem => problem.Message));
        errors.AddRange(factors.Select(StarterCampaign.CheckOracle).OfType<string>());

        // An oracle that ignores the market lets stolen tokens borrow most.
        return Array.ConvertAll(factors, factor => system.FindBridge(factor.Name) is null
            ? factor
            : factor with { StatedOracle = factor.StatedOracle ?? new AssetOracle(OracleType.ExchangeRate) });
    }

    private static IEnumerable<string> FindObstacles(SystemWiring wiring, SystemTheft[] thefts)
    {
        foreach (var theft in thefts.Where(theft => theft.Token.FittedMarket is not null))
        {
            yield return $"the price of {theft.Token.Name} must follow its backing by {theft.Bridge.Name}; remove it "
                + "from the file of markets";
        }

        var markets = wiring.Factors.Select(factor => factor.Market);
        foreach (var name in wiring.System.Members.Select(member => member.Name).Intersect(markets))
        {
            yield return $"{name} is also the name of a market; give the instance another name";
        }
    }

    /// <summary>Returns an entry for the unknown oracle of each large collateral.</summary>
    private static IEnumerable<MissingFact> AskForOracles(SystemWiring wiring) => wiring.Factors
        .Where(factor => wiring.System.Protocols.Any(protocol => protocol.NeedsOracle(factor, wiring.Factors)))
        .Select(factor => MissingOptions.AskForOracle(factor.Name));

    /// <summary>Creates the writer, with a horizon that covers the price moves and the longest crisis.</summary>
    private static CampaignWriter CreateWriter(CoupledSystem system, SystemQuestion question, double crisesEnd)
    {
        var lends = system.Lends;
        var hours = Math.Max(lends ? 24 : 3, Math.Ceiling(crisesEnd / Hour));
        const string Question = "What does each protocol lose in each crisis, while all share markets and venues?";
        const string Policy = "Borrowers are assumed not to defend their positions, unless a snapshot sets that.";
        var writer = new CampaignWriter("my-system", lends ? $"{Question} {Policy}" : Question)
        {
            Horizon = FormattableString.Invariant($"{hours}h"),
            Tick = hours < 24 ? "30s" : "6m",
        };
        writer.Includes.AddRange(system.Members.Any(member => member.RegisteredName is null) ? [InstancesFile] : []);
        writer.Includes.AddRange(question.MarketsFile is { } file ? [file.Name] : []);
        return writer;
    }

    private static void AddObjectives(CampaignWriter writer, CoupledSystem system, SystemTheft[] thefts, string main)
    {
        void AddSum(string name, IEnumerable<string> terms) =>
            writer.Measures.Add($"{name}: {string.Join(" + ", terms)}");

        AddSum("totalBadDebt", system.Protocols.Select(protocol => $"{protocol.Member.Name}.badDebt"));
        writer.Objectives.Add($"loss: minimise totalBadDebt.es95 in {main}");
        if (thefts.Length > 0)
        {
            AddSum("venuesLoss", thefts.Select(theft => $"{theft.Sale}.liquidityLoss"));
            AddSum("holdersLoss", thefts.Select(theft => $"{theft.Sale}.holderLoss"));
            writer.Objectives.Add($"venues: {{report: venuesLoss.mean in {main}}}");
            writer.Objectives.Add($"holders: {{report: holdersLoss.mean in {main}}}");
        }
    }
}
