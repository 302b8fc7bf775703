using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The best response of each attack to the configurations of a report.</summary>
internal sealed class AttackSummary
{
    /// <summary>The number of a tactic's inputs in one sentence.</summary>
    private const int MaxListedInputs = 3;

    private readonly ReportData _data;
    private readonly List<Response> _responses;

    public AttackSummary(ReportData data)
    {
        _data = data;
        var attacks = data.Campaign.Instances.Where(instance => instance.Kind.IsAttack);
        _responses = [.. attacks.SelectMany(attack => data.MainCells.Select(cell => FindResponse(attack, cell)))];
    }

    private IEnumerable<Response> Successful => _responses.Where(response => response.Best is not null)
        .OrderBy(response => ReportData.Rank(response.Best!.Verdict));

    /// <summary>Returns the table of the tactics that are profitable or breach a limit.</summary>
    public IReadOnlyList<TextTable> CreateTable()
    {
        var table = new TableBuilder<Response>(Successful);
        table.AddText("Best attack", response => response.Attack.Name);
        table.AddText("Against", response => _data.GetRole(response.Cell).ToLowerInvariant());
        table.AddText("Case", response => DescribeCase(response.Best!.StressCase));
        table.AddFigures("Capital", response => Figures.FormatDollars(response.Best!.Capital));
        table.AddFigures("Profit", response => Figures.FormatDollars(response.Best!.Profit.Value));
        table.AddFigures("Victim's loss", response => Figures.FormatDollars(response.Best!.VictimLoss));
        table.Add(new TextColumn("Verdict"), response => FormatVerdict(response.Best!));
        return table.Build();
    }

    /// <summary>Describes the searches that found no profitable tactic, and the cheapest griefing attacks.</summary>
    public IEnumerable<TextNote> GetNotes()
    {
        var unprofitable = _responses.Where(response => response is { Best: null, TacticsTried: > 0 }
            && response.Cell.AttackCases.All(tactic => tactic.Attack != response.Attack.Name || tactic.Error is null));
        foreach (var response in unprofitable)
        {
            var against = _data.MainCells.Count > 1 ? $" against {_data.Name(response.Cell)}" : "";
            var text = $"The search found no profitable tactic of {response.Name}{against}.";
            yield return new TextNote("Attack", text + DescribeSearches(response) + DescribeBudget(response.Attack));
        }

        foreach (var response in _responses)
        {
            if (response.CheapestGriefing is { } cheapest && !response.IsBrokenAtProfit(cheapest.StressCase))
            {
                yield return DescribeGriefing(response, cheapest);
            }
        }
    }

    /// <summary>Describes the tactic of each row of the table, with the command that replays it.</summary>
    public IEnumerable<TextNote> GetTactics() => Successful.Select(response =>
    {
        var chunks = Format(response.Attack, response.Best!.Tactic).Chunk(MaxListedInputs);
        var settings = string.Join(". Also: ", chunks.Select(chunk => string.Join(", ", chunk)));
        var text = $"Attack by {response.Name} on {_data.Name(response.Cell)}: "
            + $"{(settings.Length > 0 ? settings : "as in the file")}.{DescribeBudget(response.Attack)} "
            + "Its figures are means over separate paths, and its capital includes any collateral.";
        return new TextNote("Tactic", text)
        {
            Command = GetReplayCommand(response.Best),
        };
    });

    private Response FindResponse(InstanceSpec attack, EvaluatedCell cell)
    {
        var searches = _data.Outcome.Evidence.TacticSearches
            .Where(search => search.Cell == cell.Index && search.Attack == attack.Name).ToList();
        var tactics = cell.AttackCases.Where(tactic => tactic.Attack == attack.Name && tactic.Verdict != Verdict.Pass)
            .Concat(searches.Select(search => search.Best).OfType<AttackCaseResult>());
        var best = tactics
            .Where(tactic => tactic.Criteria.Length > 0 && (tactic.Verdict != Verdict.Pass || tactic.Profit.Value > 0))
            .MinBy(tactic => (ReportData.Rank(tactic.Verdict), tactic.StressCase is not null, -tactic.Profit.Value));
        return new Response(attack, cell, searches, best);
    }

    /// <summary>States the budget in the file, which bounds every search, unless the sweep varies it.</summary>
    private string DescribeBudget(InstanceSpec attack)
    {
        const string Budget = WellKnownNames.Parameters.Budget;
        var index = attack.Kind.IndexOf(Budget);
        if (index < 0 || _data.Axes.Any(axis => axis.Sets($"{attack.Name}.{Budget}")))
        {
            return "";
        }

        var amount = ReportData.ParameterText(attack.Kind.Parameters[index], attack.Values[index]);
        return $" Base case budget: {amount}{(attack.HasDefaultBudget ? " (default)" : "")}.";
    }

    private TextNote DescribeGriefing(Response response, AttackCaseResult tactic)
    {
        var loss = -tactic.Profit.Value;
        var factor = Figures.Format(tactic.VictimLoss / loss, Number.Info);
        var harm = tactic.VictimLoss > 0
            ? $" and victims lose {Figures.FormatDollars(tactic.VictimLoss)} (griefing factor {factor})."
            : ". The attack takes nothing from its target, so the breach is a side effect.";
        var text = $"An attack by {response.Name} can break {_data.Name(response.Cell)} in "
            + $"{_data.NameCase(tactic.StressCase)}. The attacker loses {Figures.FormatDollars(loss)}{harm}";
        return new TextNote("Griefing", text + DescribeTightestLimit(tactic)) { Command = GetReplayCommand(tactic) };
    }

    /// <summary>Returns a sentence after a space, as in " Bad debt, VaR 99: $12M (limit &lt; $10M).".</summary>
    private string DescribeTightestLimit(AttackCaseResult tactic)
    {
        var campaign = _data.Campaign;
        var results = LimitResult.Evaluate(campaign, tactic.Criteria.Skip(campaign.Objectives.Count));
        if (LimitResult.FindTightest(campaign, results) is not { } tightest)
        {
            return "";
        }

        var limit = _data.Limits[tightest.Limit];
        return $" {limit.Label}: {limit.FormatSampled(tightest.Estimate)} (limit {limit.LimitText}).";
    }

    private string DescribeCase(string? stressCase) =>
        stressCase is null ? "base" : StressCaseText.GetPhrase(_data.Campaign, stressCase);

    /// <summary>States where tactics were searched, because a search finds nothing about the other cases.</summary>
    private string DescribeSearches(Response response)
    {
        var searches = response.Searches.Where(search => search.TacticsTried > 0).ToList();
        List<string> places = searches.Exists(search => search.StressCase is null) ? [_data.NameCase(null)] : [];
        var cases = searches.Select(search => search.StressCase).OfType<string>().Distinct().ToList();
        if (cases.Count > 0)
        {
            places.Add(cases is [var only] ? _data.NameCase(only) : Prose.Count(cases.Count, "stress case"));
        }

        var scope = cases.Count == 0 && response.Cell.StressCases.Count > 0 ? " only" : "";
        return $" It made {Prose.Count(response.TacticsTried, "trial")} in {Prose.List(places)}{scope}.";
    }

    private string GetReplayCommand(AttackCaseResult tactic) => _data.GetRunCommand(
        AttackReplay.GetArguments(_data.Campaign, tactic, _data.Outcome.Evidence.ExcludedAttacks));

    /// <summary>Returns the verdict of a tactic, which ignores the limits that fail without the attack too.</summary>
    private TextValue FormatVerdict(AttackCaseResult tactic)
    {
        if (tactic.Verdict != Verdict.Pass)
        {
            return _data.FormatVerdict(tactic.Verdict);
        }

        var limits = StressCaseVerdict.Evaluate(_data.Campaign, tactic.Criteria);
        return limits.Select(limit => limit.Verdict).DefaultIfEmpty(Verdict.Pass).MinBy(ReportData.Rank) switch
        {
            Verdict.Fail => new TextValue("fails anyway", Verdict.Fail),
            Verdict.Undecided => new TextValue("no clear breach", Verdict.Undecided),
            _ => new TextValue(limits.Length == 0 ? "" : "within limits", Verdict.Pass),
        };
    }

    /// <summary>Formats the inputs of a tactic. If it is sized per path, its multiple is only a direction.</summary>
    private static IEnumerable<string> Format(InstanceSpec attack, IReadOnlyList<InputOverride> tactic)
    {
        var isSized = tactic.Any(input => Format(attack, input) == "sizing most-profitable");
        static string FormatDirection(InputOverride multiple) => multiple.Value > 1 ? "direction up" : "direction down";
        return tactic.Select(input =>
            isSized && input.Name == "targetMultiple" ? FormatDirection(input) : Format(attack, input));
    }

    /// <summary>Formats one input of a tactic. An input that is not a parameter is a time in the schedule.</summary>
    private static string Format(InstanceSpec attack, InputOverride input)
    {
        var parameter = attack.Kind.IndexOf(input.Name) is >= 0 and var index ? attack.Kind.Parameters[index] : null;
        var value = parameter is null
            ? Figures.Format(input.Value, Second.Info)
            : Figures.FormatInput(parameter, input.Value);
        var name = input.Name == WellKnownNames.Onset ? "onset" : SettingLabels.GetName(input.Name, parameter);
        return (name, value) switch
        {
            (WellKnownNames.Parameters.Rational, "off") => "without first estimating the profit",
            (WellKnownNames.Parameters.Rational, "on") => "only if a profit is expected",
            ("repeat", "off") => "one attempt",
            ("repeat", "on") => "repeated attempts",
            _ => $"{name} {value}",
        };
    }

    /// <param name="Attack">The attack.</param>
    /// <param name="Cell">The configuration.</param>
    /// <param name="Searches">The searches against it, in any case.</param>
    /// <param name="Best">The worst tactic for the configuration, or null if none is profitable or breaks it.</param>
    private sealed record Response(
        InstanceSpec Attack, EvaluatedCell Cell, IReadOnlyList<TacticSearchResult> Searches, AttackCaseResult? Best)
    {
        /// <summary>The name of the attack within a sentence.</summary>
        public string Name => Prose.Quote(Attack.Name);

        public bool IsBrokenAtProfit(string? stressCase) =>
            Best is { Verdict: Verdict.Fail, Profit.Value: > 0 } && Best.StressCase == stressCase;

        public int TacticsTried => Searches.Sum(search => search.TacticsTried);

        public AttackCaseResult? CheapestGriefing => Searches.Select(search => search.CheapestGriefing)
            .OfType<AttackCaseResult>().MaxBy(tactic => tactic.Profit.Value);
    }
}
