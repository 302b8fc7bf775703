using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The conditions of a proposal's verdict, for voters who do not read the campaign file.</summary>
internal static class ProposalConditions
{
    private const int MaxItems = 8;
    private const string Depth = "depthAt2Percent";
    private const string ProtocolFee = "protocolFee";

    private static readonly string[] KeyInputs =
        ["volatility", Depth, "depthScale", "liquidity", "closeFactor", ProtocolFee];

    /// <summary>The rules that were compared with the protocols' contracts (docs/validation.md).</summary>
    private static readonly string[] CheckedRules = ["aave-3.0", "aave-3.6", "morpho-blue"];

    /// <summary>States the paths, price moves, other shocks and attacks, and defines the limited statistics.</summary>
    public static MemoNote DescribeSimulation(MemoContext context, ProposedChange change)
    {
        const int MaxEvents = 3;
        var campaign = context.Campaign;
        var shocks = campaign.Shocks.Where(shock => shock.Time.Severity > 0)
            .OrderByDescending(shock => shock.Targets.Any(change.Concerns)).ToLookup(s => s.Kind.Name == "price-jump");
        List<string> sentences = [$"{campaign.PathsText} random paths of {Prose.Duration(campaign.Grid.Horizon)}."];
        sentences.AddRange(shocks[true].Take(MaxEvents).Select(shock => DescribeMove(campaign, shock)));
        void Add(string label, IEnumerable<string> kinds)
        {
            var names = kinds.Distinct().Select(SettingLabels.FromName).Select(SettingLabels.ToLowerCase).ToList();
            sentences.AddRange(names.Count == 0 ? [] : [$"{label}: {Prose.Shorten(Prose.List(names), 16)}."]);
        }

        var others = shocks[true].Skip(MaxEvents).Concat(shocks[false]);
        Add(shocks[true].Any() ? "Other shocks" : "Shocks", others.Select(shock => shock.Kind.Name));
        Add("Attacks", campaign.Instances.Where(spec => spec.Kind.IsAttack).Select(spec => spec.Kind.Name));
        var definitions = context.Limits.Concat(context.Objectives).Select(MethodBlock.Define).Distinct();
        return new MemoNote("Simulated", string.Join(' ', sentences) + string.Concat(definitions));
    }

    /// <summary>Returns notes on the main inputs and the lending rules.</summary>
    public static IEnumerable<MemoNote> GetNotes(Campaign campaign)
    {
        var lenders = campaign.Instances.Where(spec => spec.Kind.Family == Family.Lending).ToList();
        IEnumerable<string> Describe(InstanceSpec spec) => DescribeInputs(campaign, spec)
            .Prepend(DescribeRules(campaign, spec, lenders.Count == 1 ? "the lender" : Name(campaign, spec.Name)));

        var rules = lenders.GroupBy(spec => DescribeRules(campaign, spec, "every lender")).ToList() is [var common]
            && lenders.Count > 1
            ? lenders.SelectMany(spec => DescribeInputs(campaign, spec)).Prepend(common.Key)
            : lenders.SelectMany(Describe);
        var inputs = campaign.Instances.Where(spec => spec.Kind.Family is Family.Markets or Family.Venues)
            .SelectMany(spec => DescribeInputs(campaign, spec));
        var borrowers = campaign.Instances.Where(spec => IsPassive(campaign, spec))
            .Select(spec => lenders.Count > 1 ? $"Borrowers of {Name(campaign, spec.Name)}" : "Borrowers")
            .Select(subject => $"{subject} never repay or add collateral.");
        MemoNote[] notes =
        [
            new("Main inputs", Join([.. borrowers, .. inputs])),
            new("Lending rules", Join([.. rules])) { Rank = CaveatRank.Background },
        ];
        return notes.Where(note => note.Text.Length > 0);
    }

    /// <summary>Returns the label of an instance, in which the assets of books keep their spelling.</summary>
    public static string Name(Campaign campaign, string instance)
    {
        var symbols = campaign.Instances.SelectMany(spec => spec.Kind.Data).OfType<PositionBook>()
            .SelectMany(book => book.Assets).Select(asset => asset.Name).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var words = Prose.GetWords(SettingLabels.FromName(instance));
        return string.Join(' ', words.Select(word => symbols.TryGetValue(word, out var symbol) ? symbol : word));
    }

    private static string DescribeMove(Campaign campaign, ShockSpec shock)
    {
        var market = Name(campaign, shock.Target);
        var isAsWritten = shock is { Time: { Severity: 1, IsNested: false, Scale: 1 } }
            && campaign.Sweep.Axes.All(axis => !axis.HasOwner(shock.Name));
        if (!isAsWritten)
        {
            return $"{market} moves as stated under Shocks.";
        }

        double Get(string parameter) => shock.Values[shock.Kind.IndexOf(parameter)];
        var direction = Get("size") < 0 ? "falls" : "rises";
        var duration = Get("fall") > 0 ? $"over {Prose.Duration(Get("fall"))}" : "at once";
        var recovery = Get("recovery") > 0
            ? $"returns with a half-life of {Prose.Duration(Get("recovery"))}"
            : "does not return";
        var size = Figures.Format(Math.Abs(Get("size")), Fraction.Info);
        return $"{market} {direction} by {size} {duration} and {recovery}.{DescribeSeverity(campaign, shock)}";
    }

    /// <summary>States a move at its highest severity in the stress cases. Severity scales its logarithm.</summary>
    private static string DescribeSeverity(Campaign campaign, ShockSpec shock)
    {
        var cases = campaign.StressCases;
        var axis = cases.Axes.ToList().FindIndex(axis => axis.Sets($"{shock.Name}.severity"));
        if (axis < 0 || cases.All.Max(stressCase => stressCase.Settings?[axis]) is not (> 1 and var severity))
        {
            return "";
        }

        var size = Math.Pow(1 + shock.Values[shock.Kind.IndexOf("size")], severity) - 1;
        return $" At {QuantityFormat.Number(severity)} times the severity, it {(size < 0 ? "falls" : "rises")} by "
            + $"{Figures.Format(Math.Abs(size), Fraction.Info)}.";
    }

    private static string DescribeRules(Campaign campaign, InstanceSpec lender, string name)
    {
        if (!IsFixed(campaign, lender, "rules"))
        {
            return $"The rules of {name} depend on the configuration.";
        }

        var rules = GetChoice(lender, "rules") ?? lender.Kind.Name;
        var verb = CheckedRules.Contains(rules) ? "has been" : "has not been";
        return $"The model of {name} is {rules}, which {verb} compared with the protocol's contracts.";
    }

    private static string? GetChoice(InstanceSpec spec, string parameter) =>
        spec.Kind.IndexOf(parameter) is >= 0 and var index
            ? spec.Kind.Parameters[index].Choices?[(int)spec.Values[index]]
            : null;

    private static string Join(List<string> sentences) => string.Join(' ', sentences.Take(MaxItems))
        + (sentences.Count > MaxItems ? $" The file has {sentences.Count - MaxItems} more." : "");

    private static bool IsFixed(Campaign campaign, InstanceSpec spec, string parameter) =>
        campaign.Sweep.Axes.All(axis => !axis.Sets($"{spec.Name}.{parameter}"));

    private static bool IsPassive(Campaign campaign, InstanceSpec spec) =>
        spec.Kind.Family == Family.Lending && GetChoice(spec, "policy") == "passive"
        && IsFixed(campaign, spec, "policy");

    private static IEnumerable<string> DescribeInputs(Campaign campaign, InstanceSpec spec)
    {
        var owner = Name(campaign, spec.Name);
        foreach (var name in spec.WrittenParameters.Intersect(KeyInputs).Where(name => IsFixed(campaign, spec, name)))
        {
            var index = spec.Kind.IndexOf(name);
            var parameter = spec.Kind.Parameters[index];
            var value = Figures.FormatInput(parameter, spec.Values[index]);
            var basis = name == ProtocolFee && spec.Kind.Family == Family.Lending ? " of the liquidation bonus" : "";
            yield return $"{owner} {SettingLabels.GetName(name, parameter)}: {value}{basis}.";
        }

        var tables = campaign.Inputs.Where(input => input.Name.StartsWith($"{spec.Name}.", StringComparison.Ordinal));
        foreach (var figure in tables.SelectMany(table => table.Summary.Figures).Where(figure => figure.Name == Depth))
        {
            yield return $"{owner} {figure.Label}: {Figures.FormatDollars(figure.Value)} in the data.";
        }
    }
}
