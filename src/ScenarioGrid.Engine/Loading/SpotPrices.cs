using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The starting prices of a campaign's markets, which follow those of its snapshots.</summary>
internal sealed class SpotPrices
{
    private const string Spot = "spot";

    /// <summary>The relative difference up to which two connected markets trade the same token (assumed).</summary>
    private const double SameTokenTolerance = 0.1;

    private const double MinPrice = 1e-8;
    private const double MaxPrice = 1e8;

    /// <summary>The prices that move together: that of a market, its par, and the answer of a fixed oracle.</summary>
    private static readonly string[] Scaled = [Spot, "par", "price"];

    private readonly ScenarioTree _tree;

    /// <summary>The markets whose price must agree with the campaign's own data or with an earlier snapshot.</summary>
    private readonly HashSet<string> _fixed = [];

    /// <param name="tree">The campaign.</param>
    /// <param name="registered">The names of the instances that come from snapshots.</param>
    public SpotPrices(ScenarioTree tree, IEnumerable<string> registered)
    {
        _tree = tree;
        var own = tree.Instances.Except(registered)
            .Where(name => (tree.Find($"{name}.positions") ?? tree.Find($"{name}.ticks")) is not null);
        _fixed.UnionWith(Reach(own).Where(IsMarket));

        // A stated exchange rate ties two markets together, and a substitute must start where the original does.
        var rates = tree.Instances
            .Where(name => (tree.Find($"{name}.exchangeRate") ?? tree.Find($"{name}.snapshotRate")) is not null);
        _fixed.UnionWith(Reach(rates.SelectMany(name => new[] { name, $"{name}.underlying" })));
        _fixed.UnionWith(tree.Instances.Where(name => tree.Root.TryGetNested($"uncertainties.{name}", out _)));
    }

    /// <summary>One sentence for each market that has moved.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>Returns the first market behind a slot such as "lending.oracle", or null.</summary>
    public string? FindMarket(string slot) => Reach([slot]).Find(IsMarket);

    /// <summary>Moves the markets behind some slots in proportion, so that the first slot starts at a price.</summary>
    /// <returns>The price at which it then starts. It differs if a market cannot move.</returns>
    public double Move(double price, params string[] slots)
    {
        double? GetPrice(string name) => _tree.GetValue(name, IsMarket(name) ? Spot : "price");
        if (Reach([slots[0]]).Select(GetPrice).FirstOrDefault(value => value > 0) is not { } start)
        {
            return price;
        }

        var reached = Reach(slots);
        var moved =
            reached.FindAll(name => GetPrice(name) is { } old && Math.Abs(old / start - 1) < SameTokenTolerance);
        var canMove = !moved.Exists(_fixed.Contains) && price is > MinPrice and < MaxPrice;
        _fixed.UnionWith(moved);
        if (!canMove || price == start)
        {
            return start;
        }

        foreach (var (name, key) in moved.SelectMany(_ => Scaled, (name, key) => (name, key)))
        {
            if (_tree.GetValue(name, key) is { } value)
            {
                var text = QuantityFormat.Exact(value / start * price, UsdPerToken.Info);
                _tree.Set($"{ScenarioTree.InstancePrefix}{name}.{key}", text);
            }
        }

        // A snapshot has the oracle's answer, so a bound that excludes it no longer applies.
        var floors = reached.Where(name => _tree.GetValue(name, "minAnswer") > price).Select(n => n + ".minAnswer");
        var caps = reached.Where(name => _tree.GetValue(name, "maxAnswer") < price).Select(n => n + ".maxAnswer");
        _tree.Remove(floors.Concat(caps).Select(name => ScenarioTree.InstancePrefix + name));
        Notes.Add($"The snapshot sets the price of {moved[0]} to {QuantityFormat.Text(price, UsdPerToken.Info)}.");
        return price;
    }

    private bool IsMarket(string name) => _tree.GetKind(name)?.Family == Family.Markets;

    /// <summary>Returns the instances and slots from which some others take the price of a token, nearest first.
    /// </summary>
    private List<string> Reach(IEnumerable<string> names)
    {
        var reached = names.ToList();
        for (var i = 0; i < reached.Count; i++)
        {
            reached.AddRange([.. GetTargets(reached[i]).Except(reached)]);
        }

        return reached;
    }

    private IEnumerable<string> GetTargets(string name)
    {
        if (_tree.GetKind(name) is not { } kind)
        {
            var slot = _tree.Find(name);
            return ScenarioTree.GetChildren(slot).Append(slot).OfType<SpecScalar>().Select(target => target.Text);
        }

        var slots = kind.Slots.Where(slot => slot.Name is not ("chain" or "underlying") && !IsMarket(name));
        return slots.Select(slot => $"{name}.{slot.Name}");
    }
}
