using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Schema;

/// <content>The stress schedule: shocks, attacks and crises.</content>
public sealed partial class CampaignSchema
{
    private static readonly string[] StressKeys = ["shock", "attack", "crisis"];

    private JsonObject StressEntry(IReadOnlyList<ComponentKind> shocks, IReadOnlyList<ComponentKind> attacks) => new()
    {
        ["type"] = "object",
        ["anyOf"] = new JsonArray([.. StressKeys.Select(k => new JsonObject { ["required"] = StringArray([k]) })]),
        ["properties"] = new JsonObject
        {
            ["shock"] = Choice(shocks.Select(k => k.Name)),
            ["attack"] = Choice(attacks.Select(k => k.Name)),
            ["crisis"] = Choice(CrisisLibrary.All.Select(c => c.Name)),
        },
        ["allOf"] = new JsonArray([.. Cases("shock", shocks), .. Cases("attack", attacks), .. CrisisCases()]),
    };

    private IEnumerable<JsonObject> CrisisCases()
    {
        foreach (var crisis in CrisisLibrary.All)
        {
            var map = Map(("crisis", new JsonObject { ["const"] = crisis.Name }));
            var properties = (JsonObject)map["properties"]!;
            AddTimes(properties, StressTime.Fields);
            foreach (var role in crisis.Roles)
            {
                properties[role.Name] = OneOrMore();
                properties[role.Name]!["description"] = role.Description;
            }

            map["required"] = StringArray(["crisis"]);
            map["description"] = crisis.Description;
            _definitions[$"crisis:{crisis.Name}"] = map;
            yield return Case("crisis", crisis.Name);
        }
    }

    private static JsonObject Case(string key, string name) => new()
    {
        ["if"] = new JsonObject
        {
            ["required"] = StringArray([key]),
            ["properties"] = new JsonObject { [key] = new JsonObject { ["const"] = name } },
        },
        ["then"] = new JsonObject { ["$ref"] = $"#/definitions/{key}:{name}" },
    };

    private static JsonObject Stress() => new() { ["$ref"] = "#/definitions/stress" };

    /// <summary>Adds the keys that all entries of the stress schedule share, and the given timing fields.</summary>
    private static void AddTimes(JsonObject properties, IEnumerable<string> fields)
    {
        properties["name"] = Identifier();
        properties["enabled"] = new JsonObject { ["type"] = "boolean" };
        properties["after"] = Identifier();
        properties["with"] = List(Stress());
        foreach (var field in fields)
        {
            properties[field] = field switch
            {
                "at" => Quantity(
                    Second.Info, "Onset, measured from the start of the scenario or from the onset of the entry that "
                    + "this entry follows."),
                "severity" => Quantity(
                    Number.Info, "Severity multiplier. 1 is the stress as defined and 0 disables it."),
                "wait" => Quantity(
                    Second.Info, "Mean of an exponentially distributed delay of the onset, drawn for each path. For "
                    + "example, 20yr is a rate of 5 % per year, so most paths of a short scenario are unaffected."),
                "jitter" => Quantity(
                    Second.Info, "Maximum of a uniformly distributed delay of the onset, drawn for each path."),
                _ => Quantity(Number.Info, "Time scale. 2 makes the stress unfold at half the speed."),
            };
        }
    }

    private static JsonObject PinnedTactics(ComponentKind kind) => new()
    {
        ["anyOf"] = new JsonArray(Choice([TacticPins.All, .. kind.Tactics]), List(Choice(kind.Tactics))),
        ["description"] = "Tactics that keep their values and are not searched. Use all to replay an incident.",
    };

    private static JsonObject OneOrMore() =>
        new() { ["anyOf"] = new JsonArray(Identifier(GroupOrSlot), List(Identifier(GroupOrSlot))) };
}
