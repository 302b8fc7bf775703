using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Testing.Relations;

/// <summary>The relations that compare the means of the limited measures between a campaign and its variants.</summary>
internal sealed class FigureRelations(Campaign campaign)
{
    private const double RoundingTolerance = 1e-9;

    /// <summary>The tolerance for scaling, which does not reach constants such as the default cost of gas.</summary>
    private const double ScaleTolerance = 0.01;

    private const double SplitTolerance = 0.03;

    private const double ScaleFactor = 0.5;

    private const int SplitParts = 4;

    private static readonly FindingCode[] ScopeCodes =
        [FindingCode.OracleIgnoresMarket, FindingCode.DepthAssumed, FindingCode.PegFailure, FindingCode.HaltNotTested];

    private CampaignResult? _reference;

    /// <summary>The limited measures, with each sum replaced by its terms.</summary>
    private IEnumerable<MeasureSpec> Measures => campaign.Limits
        .SelectMany(limit => campaign.Measures[limit.Measure].GetMeasuredTerms(limit.Measure))
        .Select(index => campaign.Measures[index]);

    public Task<RelationResult> ScaleMoneyAsync()
    {
        // The bound values are scaled instead of the text, because they include the defaults.
        var scaled = campaign with { Instances = [.. campaign.Instances.Select(Scale)] };
        var variant = new Variant("Halving all amounts", scaled)
        {
            Tolerance = ScaleTolerance,
            GetFigure = (result, measure) =>
                GetMean(result, measure.Name) / (StatedValue.IsAmount(measure.Port.Unit) ? ScaleFactor : 1),
        };
        var readsData = campaign.Instances.Any(instance => instance.Kind.Data.Any(data => data is not null));
        return CompareAsync(readsData ? [] : [variant], "The amounts in data files cannot be scaled.");
    }

    public Task<RelationResult> ReorderAsync()
    {
        var document = new CampaignDocument(campaign);
        var hasOrder = document.Instances.Children.Count > 1 || document.Stress.Children.Count > 1;
        var variant = new Variant("Reversing the order", Restatements.Reverse(campaign));
        return CompareAsync(hasOrder ? [variant] : [], "There is only one instance and one stress entry.");
    }

    public Task<RelationResult> AddIdleInstancesAsync()
    {
        var document = new CampaignDocument(campaign);
        var stated = campaign.Instances.Where(instance => document.Instances.Children.ContainsKey(instance.Name));
        var passive = stated.Where(instance => !ActsOnOthers(instance)).ToList();
        foreach (var instance in passive)
        {
            document.AddCopy(instance.Name, $"an-idle-{instance.Name}");
        }

        var variant = new Variant("Adding idle instances", document.Load());
        return CompareAsync(passive.Count > 0 ? [variant] : [], "Every instance acts on another one.");
    }

    public Task<RelationResult> SplitAsync(IReadOnlyList<string> instances, Campaign? splitAccounts)
    {
        var variants = instances.Select(Split).ToList();
        if (splitAccounts is not null)
        {
            variants.Add(new Variant("Splitting the accounts", splitAccounts) { Tolerance = SplitTolerance });
        }

        return CompareAsync(variants, "Neither DivisibleInstances nor SplitAccounts is set.");
    }

    public Task<RelationResult> MoveValuesAsync()
    {
        List<Variant> variants = [];
        foreach (var value in campaign.Instances.SelectMany(StatedValue.List).Where(value => value.IsDecision))
        {
            variants.Add(new Variant($"Moving {value.Key} to current", Restatements.MoveToCurrent(campaign, value)));
            variants.Add(new Variant($"Sweeping {value.Key}", Restatements.Sweep(campaign, value)));
        }

        foreach (var lender in campaign.Instances.Where(instance => instance.Kind.Family == Family.Lending))
        {
            if (Restatements.TrySweepOracle(campaign, lender) is { } swept)
            {
                variants.Add(new Variant($"Sweeping {lender.Name}.oracle", swept) { KeepsScope = true });
            }
        }

        return CompareAsync(variants, "The campaign states no quantity that is a decision.");
    }

    private static InstanceSpec Scale(InstanceSpec instance)
    {
        // Gas is paid for in tokens, so its price is an amount of tokens too.
        var values = instance.Kind.Parameters.Zip(instance.Values, (parameter, value) =>
            StatedValue.IsAmount(parameter.Unit) || parameter.Unit == Gwei.Info ? value * ScaleFactor : value);
        return instance with { Values = [.. values] };
    }

    private static bool ActsOnOthers(InstanceSpec instance)
    {
        var connected = instance.Kind.Slots.Where(slot => instance.Slots.GetValueOrDefault(slot.Name, []).Count > 0);
        var ports = connected.SelectMany(slot => slot.Ports);
        return ports.Any(port => port.Kind == LaneKind.Push || port.IsExclusiveReader);
    }

    private static string? FindOtherScope(Variant variant, CampaignResult reference, CampaignResult result)
    {
        static string Describe(CampaignResult run) => string.Join(
            "; ",
            run.Assessment.Findings.Where(f => ScopeCodes.Contains(f.Code)).Select(f => $"{f.Code} {f.Subject}"));
        return variant.KeepsScope && Describe(reference) != Describe(result)
            ? $"{variant.Change} turns [{Describe(reference)}] into [{Describe(result)}].\n{variant.Campaign.Text}"
            : null;
    }

    private Variant Split(string instance)
    {
        var otherParts = Enumerable.Range(2, SplitParts - 1).Select(part => $"{instance}-part{part}").ToList();
        double Combine(CampaignResult result, MeasureSpec measure)
        {
            if (!measure.Name.StartsWith(instance + ".", StringComparison.Ordinal))
            {
                return GetMean(result, measure.Name);
            }

            var port = measure.Name[instance.Length..];
            var figures = otherParts.Prepend(instance).Select(part => GetMean(result, part + port));
            return StatedValue.IsAmount(measure.Port.Unit) ? figures.Sum() : figures.Average();
        }

        var split = Restatements.Split(campaign, instance, otherParts);
        return new Variant($"Splitting {instance}", split) { Tolerance = SplitTolerance, GetFigure = Combine };
    }

    private async Task<RelationResult> CompareAsync(List<Variant> variants, string reasonIfEmpty)
    {
        if (!Measures.Any())
        {
            return new RelationResult(RelationOutcome.NotApplicable, "No limited measure is simulated.");
        }

        _reference ??= await SimulateAsync(campaign).ConfigureAwait(false);
        List<string?> violations = [];
        foreach (var variant in variants)
        {
            var result = await SimulateAsync(variant.Campaign).ConfigureAwait(false);
            violations.Add(FindDifference(variant, _reference, result) ?? FindOtherScope(variant, _reference, result));
        }

        return RelationResult.From(violations, reasonIfEmpty);
    }

    private string? FindDifference(Variant variant, CampaignResult reference, CampaignResult result)
    {
        foreach (var measure in Measures)
        {
            var expected = GetMean(reference, measure.Name);
            var actual = variant.GetFigure(result, measure);
            var agrees = Math.Abs(actual - expected) <= variant.Tolerance * Math.Abs(expected);
            if (!agrees)
            {
                var figures = FormattableString.Invariant(
                    $"from {expected} to the equivalent of {actual}. The relative tolerance is {variant.Tolerance}");
                return $"{variant.Change} moves the mean of {measure.Name} {figures}.\n{variant.Campaign.Text}";
            }
        }

        return null;
    }

    /// <summary>Runs a campaign without its limits, so that no verdict adds paths or cases.</summary>
    private static Task<CampaignResult> SimulateAsync(Campaign variant) =>
        CampaignRunner.RunAsync(variant with { Limits = [] }, new CampaignRunOptions { Workers = 1 });

    private static double GetMean(CampaignResult result, string measure) =>
        result.GetEstimate(result.Campaign.Current ?? 0, measure + ".mean").Value;

    /// <summary>A changed campaign, and the description of the change.</summary>
    private sealed record Variant(string Change, Campaign Campaign)
    {
        /// <summary>The largest relative difference from the figures of the original.</summary>
        public double Tolerance { get; init; } = RoundingTolerance;

        /// <summary>True if the findings on what the run assumes and does not test must stay the same.</summary>
        public bool KeepsScope { get; init; }

        /// <summary>The function that returns the figure that corresponds to a measure of the original.</summary>
        public Func<CampaignResult, MeasureSpec, double> GetFigure { get; init; } =
            (result, measure) => GetMean(result, measure.Name);
    }
}
