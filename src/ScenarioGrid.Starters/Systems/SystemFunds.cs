using ScenarioGrid.Engine.Diagnostics;
using static ScenarioGrid.Engine.Yaml.YamlText;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Systems;

/// <summary>The insurance funds of a <see cref="CoupledSystem"/>, with the protocols that they cover.</summary>
/// <remarks>A snapshot does not name them. A guess hides no loss, because the limits on bad debt precede cover.
/// </remarks>
/// <param name="system">The instances.</param>
/// <param name="covers">The protocols that the user names for each fund.</param>
internal sealed class SystemFunds(CoupledSystem system, IReadOnlyDictionary<string, string[]> covers)
{
    /// <summary>The claims that may stay unpaid, as a share of the capital (assumed).</summary>
    private const double UnpaidShare = 0.01;

    private const double MinUnpaid = 1000;

    private IEnumerable<SystemMember> Funds => system.Members.Where(member => member.IsFund);

    private IEnumerable<string> Stated => covers.Values.SelectMany(names => names);

    /// <summary>Returns an error for each name that is wrong or covered twice.</summary>
    public IEnumerable<string> Check()
    {
        static IEnumerable<string> Find(IEnumerable<string> given, List<string> known, string role) => given
            .Except(known).Select(name =>
                $"--covers: {Diagnostic.Quote(name)} is no {role} of the system{Suggestion.Text(name, known)}");

        var protocols = system.Protocols.Select(protocol => protocol.Member).Concat(system.Bridges);
        var repeated = Stated.CountBy(name => name).Where(name => name.Value > 1);
        return Find(covers.Keys, [.. Funds.Select(fund => fund.Name)], "insurance fund")
            .Concat(Find(Stated, [.. protocols.Select(member => member.Name)], "lender, exchange or bridge"))
            .Concat(repeated.Select(name => $"--covers: {name.Key} is named twice, but can have only one fund"));
    }

    public void AddTo(CampaignWriter writer, SystemWiring wiring)
    {
        var uncovered = system.Protocols.Select(protocol => protocol.Member).ExceptBy(Stated, m => m.Name).ToList();
        foreach (var fund in Funds)
        {
            if (!covers.TryGetValue(fund.Name, out var covered))
            {
                var guessed = uncovered.FindAll(member => fund.Serves(member.Site));
                uncovered.RemoveAll(guessed.Contains);
                covered = [.. guessed.Select(member => member.Name)];
                var state = covered.Length > 0 ? "Check its list" : "It is left out until you add it";
                writer.Missing.Add(new MissingFact(
                    $"the protocols that {fund.Name} covers",
                    $"{state}, or give {ShellCommand.Option("--covers", fund.Name, "NAMES")}."));
            }

            if (covered.Length > 0)
            {
                Add(writer, fund, covered, wiring);
            }
        }
    }

    private void Add(CampaignWriter writer, SystemMember fund, string[] covered, SystemWiring wiring)
    {
        var market = fund.HoldsToken ? $"market: {Quote(wiring.GetFactor(system.GetMarket(fund)).Market)}" : null;
        writer.Instances.AddRange(["", fund.Format(market, $"covered: [{string.Join(", ", covered)}]")]);
        var bound = Dollars(Math.Max(UnpaidShare * fund.GetValue("capital"), MinUnpaid));
        writer.Limits.Add(
            new StarterLimit($"{fund.Name}.unpaid.p95", $"< {bound}", "ASSUMED: it pays nearly every claim"));
    }
}
