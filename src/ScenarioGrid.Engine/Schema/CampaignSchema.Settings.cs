using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Loading;

namespace ScenarioGrid.Engine.Schema;

/// <content>The sections that vary settings between configurations and between stress cases.</content>
public sealed partial class CampaignSchema
{
    private static JsonObject Sweep() => Levels(
        "The decision variables. Each key is instance.parameter, with a list or range of levels.",
        ("sample", Sample(SweepBinder.Designs, SweepBinder.MaxCells, "Number of configurations.")),
        ("only", List(Integer(0, SweepBinder.MaxCells, "Cell number of a configuration in the full sweep."))));

    private static JsonObject Sample(string[] designs, long maxPoints, string description)
    {
        var sample = Map(("design", Choice(designs)), ("points", Integer(1, maxPoints, description)));
        return WithRequired(sample, "design", "points");
    }

    private static JsonObject Uncertainties()
    {
        var listed = SettingsMap("A stress case that combines several uncertainties.", minCount: 1);
        listed["properties"] = new JsonObject { [UncertaintyBinder.JudgedByKey] = Choice([UncertaintyBinder.Median]) };
        var schema = Levels(
            "The uncertainties, each with a list or range of levels. Every configuration that passes the base case "
                + "is also evaluated in the stress cases that they define.",
            ("design", Choice(["one-by-one", "product"])),
            ("sample",
                Sample(SweepBinder.SpaceFillingDesigns, UncertaintyBinder.MaxStressCases, "Number of stress cases.")),
            ("cases", List(listed)));
        schema["patternProperties"]![$@"^correlation\.{Name}\.{Name}$"] = List(
            new JsonObject { ["type"] = "number", ["minimum"] = -1, ["maximum"] = 1 });
        schema["patternProperties"]![$"^{Name}$"] = List(Identifier());
        return schema;
    }

    private static JsonObject Levels(string description, params (string Key, JsonObject Value)[] fixedKeys)
    {
        var range = Map(
            ("from", Scalar()), ("to", Scalar()), ("steps", Integer(2, SweepBinder.MaxCells, "Number of levels.")),
            ("scale", Choice(["linear", "log"])));
        var levels = List(Scalar());
        levels["minItems"] = 1;
        var map = Map(fixedKeys);
        map["description"] = description;
        var listOrRange = new JsonArray(levels, WithRequired(range, "from", "to", "steps"));
        map["patternProperties"] = new JsonObject
        {
            [$@"^{NameOrGroup}(\.[A-Za-z0-9_-]+)+$"] = new JsonObject { ["anyOf"] = listOrRange },
        };
        return map;
    }

    private static JsonObject Paths() =>
        PathCount(1, CampaignFile.MaxPaths, "Number of Monte Carlo paths per configuration.");

    private static JsonObject ExtraPaths() => PathCount(
        0, CampaignFile.MaxExtraPaths, "Budget of paths for results that the sweep leaves undecided. 0 adds none.");

    private static JsonObject PathCount(int min, int max, string description) =>
        new() { ["anyOf"] = new JsonArray(Integer(min, max, description), Pattern("[0-9]+[kM]", description)) };

    private static JsonObject Presets() => new()
    {
        ["type"] = "object",
        ["description"] = "Presets: named groups of settings. Each preset is evaluated as one configuration.",
        ["propertyNames"] = new JsonObject { ["pattern"] = $"^{Name}$" },
        ["additionalProperties"] = SettingsMap(
            "The preset's settings. Others keep their scenario values.", minCount: 1),
    };

    private static JsonObject Current() =>
        SettingsMap("The current configuration (baseline). Unlisted settings keep their scenario values.", minCount: 0);

    private static JsonObject StepLimits() => MapOf(WithRequired(Map(("step", Scalar())), "step"));

    private static JsonObject Labels()
    {
        var labels = SettingsMap("The names of settings in reports.", minCount: 0);
        labels["patternProperties"]![$"^{SumBinder.Total}$"] = Scalar();
        return labels;
    }

    private static JsonObject Goals() => new()
    {
        ["type"] = "object",
        ["description"] = "The goals of measures in reports, where they differ from the declared ones.",
        ["additionalProperties"] = new JsonObject { ["enum"] = StringArray(GoalBinder.Names) },
    };

    private static JsonObject Objective()
    {
        string[] verbs = ["minimise", "maximise", "minimize", "maximize", "report"];
        var worth = Pattern(".+ per .+", "The price in terms of the primary objective, such as 40k USD per point.");
        var statistics = verbs.Select(verb => (verb, Pattern(Measure, "instance.measure.statistic")));
        var map = Map([.. statistics, ("worth", worth)]);
        map["oneOf"] = new JsonArray([.. verbs.Select(verb => new JsonObject { ["required"] = StringArray([verb]) })]);
        var text = Pattern($"({string.Join('|', verbs)}) +{Measure}", "minimise instance.measure.statistic");
        return new JsonObject { ["anyOf"] = new JsonArray(text, map) };
    }

    private static JsonObject SettingsMap(string description, int minCount) => new()
    {
        ["type"] = "object",
        ["description"] = description,
        ["minProperties"] = minCount,
        ["patternProperties"] = new JsonObject { [$@"^{NameOrGroup}(\.[A-Za-z0-9_-]+)+$"] = Scalar() },
        ["additionalProperties"] = false,
    };
}
