using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using static ScenarioGrid.Analysis.Assessment.Caveats;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The findings on what a run assumes, and on what it does not test.</summary>
internal sealed class ScopeFindings(Caveats run)
{
    /// <summary>The input of a chain that stops its blocks.</summary>
    private const string Halted = "halted";

    /// <summary>The rules that were compared with the protocols' contracts (docs/validation.md).</summary>
    private static readonly string[] CheckedRules = ["aave-3.0", "aave-3.6", "morpho-blue"];

    private readonly Campaign _campaign = run.Wired.Campaign;
    private readonly WiredSystem _system = run.Wired;

    private IEnumerable<InstanceSpec> Lenders => _campaign.Instances.Where(spec => spec.Kind.Family == Family.Lending);

    /// <summary>The inputs that any named case sets, in the base case or in a stress case.</summary>
    private List<StressedInput> Stressed => field ??=
    [
        .. from system in ListStressedSystems().Prepend(_system)
           from namedCase in Enumerable.Range(0, _campaign.NamedCases.Count)
           from input in system.ListStressedInputs(namedCase)
           select input,
    ];

    public IEnumerable<Finding> List() =>
    [
        .. ListInputs(), .. ListLending(), .. ListChangeRisks(), .. ListTactics(), .. ListHalts(), .. ListOtherRisks(),
    ];

    private static bool IgnoresMarket(InstanceSpec oracle) =>
        oracle.Kind.HasConstantPrice || oracle.Kind.Type.IsDefined(typeof(IgnoresMarketAttribute), inherit: true);

    /// <summary>Returns one finding about several instances, or none if there is no instance.</summary>
    private static Finding[] ForAll(IEnumerable<InstanceSpec> instances, FindingCode code) =>
        string.Join(", ", instances.Select(spec => spec.Name)) is { Length: > 0 } names ? [Note(code, names)] : [];

    /// <remarks>The case that combines the uncertainties has only values that another case has too.</remarks>
    private IEnumerable<WiredSystem> ListStressedSystems() =>
        from stress in _campaign.StressCases.All
        where stress.Settings is not null && run.Cell.StressCases.Any(evaluated => evaluated.Name == stress.Name)
        select new WiredSystem(run.Exposures.Plan, [.. run.Cell.Settings, .. stress.Settings!]);

    private double? GetValue(InstanceSpec spec, string parameter) => spec.Kind.IndexOf(parameter) is >= 0 and var index
        ? new ScenarioInputs(_campaign, run.Cell.Settings).GetValue($"{spec.Name}.{parameter}", spec.Values[index])
        : null;

    private string? GetChoice(InstanceSpec spec, string parameter) => GetValue(spec, parameter) is { } value
        ? spec.Kind.Parameters[spec.Kind.IndexOf(parameter)].Choices?[(int)value]
        : null;

    private IEnumerable<Finding> ListInputs()
    {
        foreach (var input in _campaign.Inputs)
        {
            if (input.Summary.IsOneHistory)
            {
                yield return Note(FindingCode.OneHistory, input.Name);
            }

            if (input.Summary.GetFigure("rows") < input.Summary.GetFigure("borrowers"))
            {
                yield return Note(FindingCode.AccountsMerged, input.Name);
            }
        }

        foreach (var warning in _campaign.Warnings)
        {
            var severity = warning.Code == GroupAxes.UnscaledCode ? FindingSeverity.Warning : FindingSeverity.Info;
            yield return new(FindingCode.InputWarning, severity) { Subject = warning.Code, Parent = warning.Message };
        }
    }

    private List<Finding> ListLending()
    {
        var instances = _campaign.Instances;
        List<Finding> findings = [.. ForAll(instances.Where(spec => spec.FilledCaps.Any()), FindingCode.CapsFilled)];
        var oracles = instances.Intersect(Lenders.SelectMany(_system.FindOracles)).Where(IgnoresMarket);
        var byConcern = oracles.GroupBy(feed => run.Change?.ConcernsOracle(feed.Name));
        findings.AddRange(byConcern.SelectMany(alike => ForAll(alike, FindingCode.OracleIgnoresMarket)));

        var hasBook = _campaign.Inputs.Any(input => input.Summary.GetFigure("borrowers") > 0);
        var venues = instances.Intersect(Lenders.SelectMany(_system.FindVenues));
        findings.AddRange(ForAll(venues.Where(spec => hasBook && spec.Inputs.Count == 0), FindingCode.DepthAssumed));

        string[] switches = [WellKnownNames.Parameters.BorrowersAdapt, WellKnownNames.Parameters.TradersAdapt];
        var adapted = instances.Where(spec => switches.Any(name => GetValue(spec, name) > 0));
        findings.AddRange(ForAll(adapted, FindingCode.PositionsAdapted));
        var passive = Lenders.Where(spec => GetChoice(spec, "policy") == "passive");
        findings.AddRange(ForAll(passive, FindingCode.PassiveBorrowers));
        foreach (var alike in Lenders.GroupBy(spec => GetChoice(spec, "rules") ?? spec.Kind.Name))
        {
            var finding = ForAll(alike, FindingCode.LendingRules)[0] with { Parent = alike.Key };
            findings.Add(finding.With("isCompared", CheckedRules.Contains(alike.Key) ? 1 : 0));
        }

        return findings;
    }

    private IEnumerable<Finding> ListChangeRisks()
    {
        if (run.Change is not { } change)
        {
            yield break;
        }

        foreach (var asset in change.Books.SelectMany(FindListingsWithoutManipulation).Distinct())
        {
            yield return Note(FindingCode.ManipulationNotTested, asset);
        }

        var rates = change.Axes.Where(axis => axis.Field.StartsWith("rate", StringComparison.Ordinal));
        var affected = Lenders.Where(spec => rates.Any(axis => axis.HasOwner(spec.Name)));
        if (change.Assets.Any(asset => asset is { ChangesRates: true, IsListing: false })
            || affected.Any(spec => GetValue(spec, "depositRunSpeed") == 0))
        {
            yield return Note(FindingCode.RatesNotTested);
        }
    }

    /// <summary>Returns the new collaterals whose oracle, or a source of it, no attack manipulates.</summary>
    private IEnumerable<string> FindListingsWithoutManipulation((InstanceSpec Lender, BookComparison Comparison) book)
    {
        static bool SetsPrice(InstanceSpec spec) => spec.Kind.Family is Family.Oracles or Family.Venues;
        bool IsManipulated(InstanceSpec oracle) => _system.FindSources(oracle, SetsPrice)
            .Any(source => Stressed.Exists(input => input.IsAttacked && input.Target.Name == source.Name));
        foreach (var asset in ChangedAsset.List(book.Comparison).Where(asset => asset.IsListing))
        {
            var slot = $"{FactorPricing.OraclesKey}.{asset.Proposed.Asset.Factor}";
            var oracles = _system.ListUsed(book.Lender, slot);
            if (book.Comparison.Proposed.GetOpenModes(asset.Index).Any() && !oracles.Any(IsManipulated))
            {
                yield return asset.Name;
            }
        }
    }

    private IEnumerable<Finding> ListTactics()
    {
        var searches = run.Context.Evidence.TacticSearches.Where(search => search.Cell == run.Cell.Index)
            .ToLookup(search => search.Attack);
        foreach (var attack in _campaign.Instances.Where(spec => spec.Kind.IsAttack))
        {
            if (searches[attack.Name].All(search => search.TacticsTried == 0))
            {
                yield return Note(FindingCode.TacticsNotSearched, attack.Name);
            }
            else if (attack.PinnedTactics.Count > 0)
            {
                yield return Note(FindingCode.TacticsPinned, attack.Name);
            }

            if (searches[attack.Name].Sum(search => search.TacticsFailed) is > 0 and var failed)
            {
                yield return Note(FindingCode.TacticsFailed, attack.Name).With("tactics", failed);
            }
        }
    }

    /// <summary>Reports the chains on which a limit depends and that are never down. Without limits, all count.
    /// </summary>
    /// <remarks>They are named only if the campaign halts another chain.</remarks>
    private IEnumerable<Finding> ListHalts()
    {
        static bool IsChain(InstanceSpec spec) => spec.Kind.Family is Family.Chains or Family.Rollups;
        var halted = Stressed.Where(input => input.Port == Halted && IsChain(input.Target))
            .Select(input => input.Target.Name).ToHashSet();
        var judged = _campaign.Limits.Count > 0 ? _campaign.Limits.SelectMany(ListOwners) : _campaign.Instances;
        var sources = judged.Distinct().SelectMany(owner => _system.FindSources(owner));
        var running = _campaign.Instances.Where(IsChain).Intersect(sources).ExceptBy(halted, chain => chain.Name);
        return ForAll(running, FindingCode.HaltNotTested)
            .Select(finding => halted.Count > 0 ? finding : finding with { Subject = null });
    }

    /// <summary>Returns the instances whose measures or exact figures a limit bounds.</summary>
    private IEnumerable<InstanceSpec> ListOwners(LimitSpec limit) =>
        _campaign.GetTerms(limit).Select(term => _campaign.Instances[_campaign.Measures[term].Instance])
            .Concat(_campaign.Measures[limit.Measure].FigureTerms.Select(term => _system.Resolve(term.Owner)));

    private IEnumerable<Finding> ListOtherRisks()
    {
        if (run.Cell.StressCases.Count == 0)
        {
            yield return Note(FindingCode.StressNotTested);
        }

        var cases = _campaign.StressCases.All;
        var listed = cases.Where(c => c is { Settings: not null, Uncertainty: < 0 }).ToList();
        if (cases.Any(c => c.Settings is null) && listed is [var first, ..])
        {
            yield return Note(FindingCode.CasesNotCombined, first.Name).With("cases", listed.Count);
        }

        var books = _campaign.Instances.SelectMany(spec => spec.Kind.Data).OfType<PositionBook>();
        if (books.SelectMany(book => book.Assets).Any(asset => asset.Factor == BookAsset.DollarFactor))
        {
            yield return Note(FindingCode.DepegNotTested);
        }

        var omissions = _campaign.Limits.Select(limit => _campaign.Measures[limit.Measure].Figure?.Caveat);
        foreach (var omission in omissions.OfType<string>().Distinct())
        {
            yield return Note(FindingCode.OutsideFigure, omission);
        }

        yield return Note(FindingCode.NotValidated);
    }
}
