using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Starters.Lending;
using static ScenarioGrid.Engine.Yaml.YamlText;

namespace ScenarioGrid.Starters.Systems;

/// <summary>A crisis of the library, with its roles bound to the instances of a system.</summary>
/// <remarks>
/// A role that is named after a token takes its market, and those of its other forms that no peg already moves. The
/// roles of an attack on an oracle are left to the user, because they name one victim.
/// </remarks>
internal sealed class SystemCrisis
{
    private const string Flight = "liquidity-flight";

    /// <summary>It starts at once, before ordinary moves close the riskiest positions.</summary>
    private const int OnsetSeconds = 60;

    private readonly Crisis _crisis;
    private readonly SystemWiring _wiring;
    private readonly SystemTheft[] _thefts;
    private readonly Dictionary<string, StarterFactor[]> _markets = [];
    private readonly Dictionary<string, string[]> _targets;
    private readonly CrisisEvent[] _events;

    public SystemCrisis(Crisis crisis, SystemWiring wiring, SystemTheft[] thefts)
    {
        _crisis = crisis;
        _wiring = wiring;
        _thefts = thefts;
        foreach (var role in crisis.Roles.Select(role => role.Name).Where(IsMarket).OrderBy(role => role == "alts"))
        {
            _markets[role] = role == "alts" ? [.. Unmoved.Where(factor => factor.IsLongTail)] : FindMarkets(role);
        }

        _targets = crisis.Roles.ToDictionary(role => role.Name, role => Bind(role.Name).ToArray());
        _events = [.. crisis.Events.Where(item => item.Roles.All(role => _targets[role].Length > 0))];
    }

    /// <summary>The lines that say what the crisis leaves out.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            if (Unbound.ToList() is [_, ..] roles)
            {
                yield return $"not bound: the role{(roles.Count > 1 ? "s" : "")} {string.Join(", ", roles)} of {Name}";
            }

            var calm = Unmoved.Where(factor => !factor.IsPegged).Select(factor => factor.Market).ToList();
            if (calm.Count > 0 && _markets.Count > 0 && _events.Length > 0)
            {
                yield return $"not moved: {string.Join(", ", calm)} in {Name}";
            }
        }
    }

    private string Name => _crisis.Name;

    private IEnumerable<string> Bound => _events.SelectMany(item => item.Roles).Distinct();

    private IEnumerable<string> Unbound => _crisis.Roles.Select(role => role.Name).Except(Bound);

    private bool RobsBridges => Bound.Contains("bridge");

    private IEnumerable<StarterFactor> Unmoved => _wiring.Factors.Where(factor => !IsMoved(factor, _markets.Keys));

    /// <summary>Returns the time in seconds at which its last shock ends. Liquidity may stay away for longer.</summary>
    public double GetEnd(ComponentCatalog catalog) =>
        _events.Where(item => item.Shock != Flight)
            .Select(item => OnsetSeconds + item.GetEnd(catalog)).DefaultIfEmpty().Max();

    public void AddTo(CampaignWriter writer)
    {
        writer.Missing.AddRange(_markets.Keys.SelectMany(AskForPrice));
        if (_events.Length == 0)
        {
            var roles = _crisis.Roles.Select(role => $"{role.Name} ({role.Description})");
            writer.Missing.Add(new MissingFact(
                $"the case {Name}", $"Add it to the stress and the cases, with {string.Join(", ", roles)}."));
            return;
        }

        // The sale of stolen tokens starts with the breach.
        var onset = RobsBridges ? SystemTheft.Onset : FormattableString.Invariant($"{OnsetSeconds}s");
        var targets = Bound.Select(role => $"{role}: [{SystemCases.Wrap(_targets[role])}]");
        writer.Stress.AddRange(Notes.Select(note => $"# {note}"));
        writer.Stress.Add($"- {{at: {onset}, name: {Name}, crisis: {Name},\n  {SystemCases.Wrap(targets)}}}");
        var sales = _thefts.Where(_ => RobsBridges).Select(theft => theft.Sale);
        writer.NamedCases.Add(SystemCases.FormatCase(Name, sales.Prepend(Name)));
    }

    private static string GetSymbol(string role) => role == "debt" ? "CRV" : role.ToUpperInvariant();

    private bool IsMarket(string role) =>
        _crisis.Events.Any(item => item.Roles.Contains(role) && item.Entry.TryGet("market", out _));

    private bool IsMoved(StarterFactor factor, IEnumerable<string> roles) => roles.SelectMany(role => _markets[role])
        .Any(moved => moved.Name == factor.Name || moved.Name == factor.Underlying?.Name);

    private StarterFactor[] FindMarkets(string role)
    {
        var symbol = GetSymbol(role);
        bool IsForm(StarterFactor factor)
        {
            var name = factor.Name.Replace(StarterFactor.LockedSuffix, "", StringComparison.Ordinal);
            var isPricedAlike =
                FactorNames.IsMajor(symbol) ? factor.Price >= FactorNames.MinMajorPrice : factor.IsPegged;
            return AssetSymbols.IsSameOrWrapped(name, symbol)
                || (isPricedAlike && name.EndsWith(symbol, StringComparison.Ordinal));
        }

        var forms = Array.FindAll(_wiring.Factors, IsForm);
        return Array.FindAll(forms, factor => !forms.Any(other => other.Name == factor.Underlying?.Name));
    }

    private IEnumerable<string> Bind(string role) => role switch
    {
        _ when _markets.TryGetValue(role, out var factors) => factors.Select(factor => Quote(factor.Market)),
        "chain" => _wiring.System.Chains,
        "bridge" when _crisis.Events[0].Shock == "key-compromise" => _thefts.Select(t => t.KeyHolder).OfType<string>(),
        "bridge" => _thefts.Select(theft => theft.Bridge.Name),
        "venues" => ListVenues(_markets.Keys),
        "pools" when _markets.Count > 0 => ListVenues(_markets.Keys.Except(["eth", "btc"])),
        "pools" => ListVenues([]).Where(IsPool),
        "books" => ListVenues([]).Where(venue => !IsPool(venue)),
        _ => [],
    };

    /// <summary>Returns the venues of the markets that some roles move, or all venues if no role is a market.</summary>
    private IEnumerable<string> ListVenues(IEnumerable<string> roles) => _wiring.Factors
        .Where(factor => _markets.Count == 0 || IsMoved(factor, roles)).SelectMany(factor => _wiring.GetVenues(factor));

    private bool IsPool(string venue) => _wiring.System.Members.Any(member => member.Name == venue
        && member.Instance.Kind.Name is not ("order-book-venue" or "aggregator-venue" or "hybrid-venue"));

    /// <summary>Returns an entry if a lender holds much of a role's token, which the case would wrongly leave calm.
    /// </summary>
    private IEnumerable<MissingFact> AskForPrice(string role)
    {
        var held = _wiring.System.Lenders.SelectMany(lender => lender.Material, (lender, asset) => (lender, asset))
            .Where(item => AssetSymbols.IsSameOrWrapped(item.asset.Name, GetSymbol(role)))
            .Where(item => !_markets[role].Any(factor => factor.Name == item.asset.Factor));
        return held.Take(1).Select(item => Ask(item.lender.Member.Name, item.asset));
    }

    private MissingFact Ask(string lender, BookAsset asset) => new(
        $"the move of {asset.Name} in {Name}",
        $"{lender} holds it, but it follows {asset.Factor}. For a price of its own, give "
            + $"{ShellCommand.Option("--follows", asset.Name, asset.Name)}.");
}
