using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The conditions of a proposal's verdict, for voters who do not read the campaign file.</summary>
internal static class ProposalConditions
{
    private const int MaxItems = 8;
    private const string Depth = "depthAt2Percent";

    private static readonly string[] s_keyInputs = ["volatility", Depth, "liquidity"];

    /// <summary>Returns notes on the price moves and the main inputs, or none if there is no proposal.</summary>
    public static IEnumerable<MemoNote> GetNotes(Campaign campaign)
    {
        var moves = campaign.Shocks.Where(shock => shock is { Kind.Name: "price-jump", Time.Severity: > 0 })
            .Select(shock => DescribeMove(campaign, shock)).ToList();
        const string Scope = "The verdict does not cover larger or faster moves than those of the stress cases.";
        var inputs = campaign.Instances.Where(spec => spec.Kind.Family is Family.Markets or Family.Venues)
            .SelectMany(spec => DescribeInputs(campaign, spec));
        var borrowers = campaign.Instances.Where(spec => IsPassive(campaign, spec))
            .Select(spec => $"Borrowers of {Prose.Quote(spec.Name)} never repay or add collateral.");
        MemoNote[] notes =
        [
            new("Base case", moves.Count == 0 ? "" : $"{Join(moves)} {Scope}"),
            new("Main inputs", Join([.. borrowers, .. inputs])),
        ];
        return notes.Where(note => campaign.Proposal is not null && note.Text.Length > 0);
    }

    private static string DescribeMove(Campaign campaign, ShockSpec shock)
    {
        var market = SettingLabels.FromName(shock.Target);
        var isAsWritten = shock is { Time: { Severity: 1, IsNested: false, Scale: 1 } }
            && campaign.Sweep.Axes.All(axis => axis.Owner != shock.Name);
        if (!isAsWritten)
        {
            return $"{market} moves as stated under Shocks.";
        }

        double Get(string parameter) => shock.Values[shock.Kind.IndexOf(parameter)];
        var direction = Get("size") < 0 ? "falls" : "rises";
        var duration = Get("fall") > 0 ? $"over {QuantityFormatter.FormatDuration(Get("fall"))}" : "at once";
        var recovery = Get("recovery") > 0
            ? $"returns with a half-life of {QuantityFormatter.FormatDuration(Get("recovery"))}"
            : "does not return";
        var size = Figures.Format(Math.Abs(Get("size")), Fraction.Info);
        return $"{market} {direction} by {size} {duration} and {recovery}.";
    }

    private static string Join(List<string> sentences) => string.Join(' ', sentences.Take(MaxItems))
        + (sentences.Count > MaxItems ? $" The file has {sentences.Count - MaxItems} more." : "");

    private static bool IsFixed(Campaign campaign, InstanceSpec spec, string parameter) =>
        campaign.Sweep.Axes.All(axis => axis.Name != $"{spec.Name}.{parameter}");

    private static bool IsPassive(Campaign campaign, InstanceSpec spec) =>
        spec.Kind.Family == Family.Lending && spec.Kind.IndexOf("policy") is >= 0 and var index
        && spec.Kind.Parameters[index].Choices?[(int)spec.Values[index]] == "passive"
        && IsFixed(campaign, spec, "policy");

    private static IEnumerable<string> DescribeInputs(Campaign campaign, InstanceSpec spec)
    {
        var owner = SettingLabels.FromName(spec.Name);
        foreach (var name in spec.WrittenParameters.Intersect(s_keyInputs).Where(name => IsFixed(campaign, spec, name)))
        {
            var index = spec.Kind.IndexOf(name);
            var parameter = spec.Kind.Parameters[index];
            var value = Figures.FormatInput(parameter, spec.Values[index]);
            yield return $"{owner} {SettingLabels.GetName(name, parameter)}: {value}.";
        }

        var tables = campaign.Inputs.Where(input => input.Name.StartsWith($"{spec.Name}.", StringComparison.Ordinal));
        foreach (var figure in tables.SelectMany(table => table.Summary.Figures).Where(figure => figure.Name == Depth))
        {
            yield return $"{owner} {figure.Label}: {Figures.FormatDollars(figure.Value)} in the data.";
        }
    }
}
