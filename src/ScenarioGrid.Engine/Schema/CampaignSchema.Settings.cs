using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Schema;

/// <content>What differs from cell to cell and from world to world.</content>
public sealed partial class CampaignSchema
{
    private static JsonObject Sweep() => Levels(
        "Settings to choose, instance.parameter: a list or range of levels.",
        ("sample", Sample(SweepBinder.Designs, SweepBinder.CellsMax, "Number of cells.")),
        ("only", List(Whole(0, SweepBinder.CellsMax, "Number of a cell of the whole sweep."))));

    private static JsonObject Sample(string[] designs, long most, string about)
    {
        var sample = Map(("design", Choice(designs)), ("points", Whole(1, most, about)));
        return Needing(sample, "design", "points");
    }

    private static JsonObject Across()
    {
        var across = Levels(
            "What may come and nobody decides: a list or range of levels. Every setting that holds in the scenario as "
                + "written is tried there too.",
            ("design", Choice(["one-by-one", "product"])),
            ("sample", Sample(SweepBinder.Spreading, WorldBinder.WorldsMax, "Number of worlds.")),
            ("worlds", List(Together("A world in which several of these come together.", least: 1))),
            ("share", Quantity(
                Fraction.Info, "Share of the worlds in which the thresholds must hold; 100 % if left out.")));
        across["patternProperties"]![$@"^correlation\.{Name}\.{Name}$"] = List(
            new JsonObject { ["type"] = "number", ["minimum"] = -1, ["maximum"] = 1 });
        across["patternProperties"]![$"^{Name}$"] = List(NameOf());
        return across;
    }

    private static JsonObject Levels(string about, params (string Key, JsonObject Value)[] own)
    {
        var range = Map(
            ("from", Scalar()), ("to", Scalar()), ("steps", Whole(2, SweepBinder.CellsMax, "Number of levels.")),
            ("scale", Choice(["linear", "log"])));
        var levels = List(Scalar());
        levels["minItems"] = 1;
        var map = Map(own);
        map["description"] = about;
        map["patternProperties"] = new JsonObject
        {
            [$@"^{Name}(\.[A-Za-z0-9]+)+$"] = new JsonObject { ["anyOf"] =
                new JsonArray(levels, Needing(range, "from", "to", "steps")) },
        };
        return map;
    }

    private static JsonObject Paths()
    {
        JsonObject Count(string about) =>
            new() { ["anyOf"] = new JsonArray(Whole(1, 10_000_000, about), Pattern("[0-9]+[kM]", about)) };
        var range = Map(
            ("from", Count("Paths with which a cell begins.")),
            ("to", Count("Paths that it gets at most, while they do not decide on it.")));
        return new JsonObject { ["anyOf"] =
            new JsonArray(Count("Monte Carlo paths per cell."), Needing(range, "from", "to")) };
    }

    private static JsonObject Packages() => new()
    {
        ["type"] = "object",
        ["description"] = "Settings that make sense only together, by name: each package is a cell of its own.",
        ["propertyNames"] = new JsonObject { ["pattern"] = $"^{Name}$" },
        ["additionalProperties"] = Together("What it sets; the rest is as the scenario says.", least: 1),
    };

    private static JsonObject Current() =>
        Together("Settings that are live today: a cell like any other; the rest is as the scenario says.", least: 0);

    private static JsonObject Together(string about, int least) => new()
    {
        ["type"] = "object",
        ["description"] = about,
        ["minProperties"] = least,
        ["patternProperties"] = new JsonObject { [$@"^{Name}(\.[A-Za-z0-9]+)+$"] = Scalar() },
        ["additionalProperties"] = false,
    };
}
