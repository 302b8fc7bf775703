using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using static ScenarioGrid.Reporting.Summary.JsonValues;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>
/// Converts the attacks, assumptions and inputs for report.json. See <c>docs/reference/report-json.md</c>.
/// </summary>
internal static class EvidenceJson
{
    public static JsonArray ConvertAttacks(ReportData data) =>
        ToArray(data.Outcome.Evidence.TacticSearches.Select(search => new JsonObject
        {
            ["attack"] = search.Attack,
            ["cell"] = search.Cell,
            ["stressCase"] = search.StressCase,
            ["tacticsTried"] = search.TacticsTried,
            ["tacticsFailed"] = search.TacticsFailed,
            ["pinned"] = ToArray(search.Pinned),
            ["best"] = search.Best is { } best ? ConvertTactic(data.Campaign, best) : null,
            ["cheapestGriefing"] = search.CheapestGriefing is { } other ? ConvertTactic(data.Campaign, other) : null,
        }));

    public static JsonArray ConvertAssumptions(ReportData data) =>
        ToArray(data.Outcome.Evidence.AssumptionChecks.Select(check => ConvertCheck(data.Campaign, check)));

    public static JsonArray ConvertInputs(CampaignInputs inputs) => ToArray(inputs.All.Select(input => new JsonObject
    {
        ["name"] = input.Key,
        ["value"] = ConvertParameter(input.Parameter, input.Value),
        ["origin"] = ToCode(input.Origin),
        ["source"] = input.Source,
    }));

    private static JsonObject ConvertTactic(Campaign campaign, AttackCaseResult result)
    {
        var parameters = campaign.Instances.First(instance => instance.Name == result.Attack).Kind.Parameters;
        var tactic = result.Tactic.Select(input => KeyValuePair.Create<string, JsonNode?>(
            input.Key, ConvertParameter(parameters.FirstOrDefault(p => p.Name == input.Name), input.Value)));
        var objectiveCount = campaign.Objectives.Count;
        return new JsonObject
        {
            ["tactic"] = new JsonObject(tactic),
            ["verdict"] = ToCode(result.Verdict),
            ["capital"] = ToNumber(result.Capital),
            ["profit"] = ConvertEstimate(result.Profit),
            ["victimLoss"] = ToNumber(result.VictimLoss),
            ["attemptProbability"] = ToNumber(result.AttemptProbability),
            ["objectives"] = ToArray(result.Criteria.Take(objectiveCount).Select(ConvertEstimate)),
            ["limits"] = ToArray(result.Criteria.Skip(objectiveCount).Select(ConvertEstimate)),
            ["error"] = result.Error,
        };
    }

    private static JsonObject ConvertCheck(Campaign campaign, AssumptionCheck check)
    {
        JsonObject ConvertRange(AssumedRange input, string name, Func<ParameterInfo, JsonNode?> figure)
        {
            var parameter = ConditionText.FindParameter(campaign, input);
            return new JsonObject
            {
                ["inputs"] = ToArray(ListKeys(input)),
                ["value"] = ConvertParameter(parameter, input.Value),
                ["low"] = ConvertParameter(parameter, input.Low),
                ["high"] = ConvertParameter(parameter, input.High),
                [name] = figure(parameter),
            };
        }

        var drivers = check.Drivers.Where(driver => driver.IsSignificant)
            .Select(driver => ConvertRange(driver.Input, "rankCorrelation", _ => driver.Correlation));
        var conditions = new[] { check.Condition, check.Condition?.Partner }.OfType<PassCondition>()
            .Select(c => ConvertRange(c.Input, "breakEven", parameter => ConvertIfKnown(parameter, c.BreakEven)));
        return new JsonObject
        {
            ["cell"] = check.Cell,
            ["holds"] = check.Holds,
            ["inputsVaried"] = check.Inputs,
            ["draws"] = check.Draws,
            ["limit"] = check.Limit,
            ["stressCase"] = check.StressCase,
            ["isAtListedEnds"] = check.ListedValues.Count > 0,
            ["value"] = ToNumber(check.Value),
            ["breachShare"] = check.BreachShare,
            ["drivers"] = ToArray(drivers),
            ["conditions"] = ToArray(conditions),
            ["leadingInputs"] = ToArray(check.LeadingInputs.SelectMany(ListKeys)),
            ["error"] = check.Error,
        };
    }

    private static IEnumerable<string> ListKeys(AssumedRange input) =>
        input.Owners.Select(owner => $"{owner}.{input.Parameter}");

    private static JsonValue? ConvertIfKnown(ParameterInfo parameter, double? value) =>
        value is { } known ? ConvertParameter(parameter, known) : null;
}
