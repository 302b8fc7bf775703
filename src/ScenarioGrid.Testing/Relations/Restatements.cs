using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Units;
using YamlDotNet.RepresentationModel;

namespace ScenarioGrid.Testing.Relations;

/// <summary>Changes to the text of a campaign that do not lower the risk of its system.</summary>
internal static class Restatements
{
    public const string IdleFeedKind = "push-feed";

    /// <summary>The factor on annual rates with which rare events occur within weeks.</summary>
    private const double HazardFactor = 1000;

    /// <summary>The keys that name an entry of the stress schedule, in order of precedence.</summary>
    private static readonly string[] NameKeys = ["name", "shock", "attack", "crisis"];

    /// <summary>Returns the campaign with only one of its limits.</summary>
    public static Campaign KeepLimit(Campaign campaign, LimitSpec limit)
    {
        var document = new CampaignDocument(campaign);
        document.Root.Children["limits"] = new YamlSequenceNode { limit.Text };
        return document.Load();
    }

    /// <summary>Sets one parameter of an instance, given as in "bridge.threshold=1".</summary>
    public static Campaign Set(Campaign campaign, string setting)
    {
        var document = new CampaignDocument(campaign);
        if (setting.Split(['.', '='], 3) is not [var name, var parameter, var value]
            || !document.Instances.Children.TryGetValue(name, out var instance))
        {
            throw new ComponentAssertionException($"Write '{setting}' as INSTANCE.PARAMETER=VALUE.");
        }

        ((YamlMappingNode)instance).Children[parameter] = value;
        return document.Load();
    }

    /// <summary>Returns the campaign with another horizon, in seconds.</summary>
    public static Campaign EndAt(Campaign campaign, double horizon)
    {
        var document = new CampaignDocument(campaign);
        document.Scenario.Children["horizon"] = QuantityFormat.Exact(horizon, Second.Info);
        document.Scenario.Children["tick"] = QuantityFormat.Exact(campaign.Grid.BaseTick, Second.Info);
        if (document.TryLoad(new DiagnosticBag()) is { } shortened)
        {
            return shortened;
        }

        // The stated ticks may be too long for the part of a shock that remains.
        document.Scenario.Children.Remove("stressTick");
        return document.Load();
    }

    /// <summary>Returns the campaign with its instances and its stress schedule in reverse order.</summary>
    public static Campaign Reverse(Campaign campaign)
    {
        var document = new CampaignDocument(campaign);
        document.Scenario.Children["instances"] = new YamlMappingNode(document.Instances.Reverse());
        document.Scenario.Children["stress"] = new YamlSequenceNode(document.Stress.Reverse());
        return document.Load();
    }

    /// <summary>Returns the campaign with limits that are far from a breach.</summary>
    /// <remarks>
    /// One is on an unused feed, which lengthens the wait. Another opposes the first limit, unless the bounds of the
    /// measure make that an error.
    /// </remarks>
    public static Campaign AddSlackLimits(Campaign campaign)
    {
        var document = new CampaignDocument(campaign);
        var feed = new YamlMappingNode { { "kind", IdleFeedKind }, { "market", "idle-market" }, { "heartbeat", "1d" } };
        document.Instances.Add("idle-market", new YamlMappingNode { { "kind", "gbm-market" } });
        document.Instances.Add("idle-feed", feed);
        var limits = (YamlSequenceNode)document.Root["limits"];
        limits.Add("idle-feed.staleTime.p50 < 3650d");
        var withIdleFeed = document.Load();

        var limit = campaign.Limits[0];
        var measure = campaign.Measures[limit.Measure];
        var farBound = QuantityFormat.Exact(-limit.AdverseSign * 1e12, measure.Port.Unit);
        limits.Add($"{measure.Name}.p50 {(limit.IsUpper ? '>' : '<')} {farBound}");
        return document.TryLoad(new DiagnosticBag()) ?? withIdleFeed;
    }

    /// <summary>Returns the campaign with its protocols' small annual rates raised, or null without any.</summary>
    public static Campaign? TryRaiseHazards(Campaign campaign)
    {
        Campaign? riskier = null;
        var protocols = campaign.Instances.Where(spec => spec.Kind is { IsAttack: false, Family: not Family.Markets });
        foreach (var instance in protocols)
        {
            foreach (var (parameter, value) in instance.Kind.Parameters.Zip(instance.Values))
            {
                if (parameter.Unit != PerYear.Info || value is not (> 0 and < 1))
                {
                    continue;
                }

                // The bounds of a rate of interest reject the value.
                var document = new CampaignDocument(riskier ?? campaign);
                if (document.Instances.Children.TryGetValue(instance.Name, out var stated))
                {
                    var rate = QuantityFormat.Exact(HazardFactor * value, PerYear.Info);
                    ((YamlMappingNode)stated).Children[parameter.Name] = rate;
                    riskier = document.TryLoad(new DiagnosticBag()) ?? riskier;
                }
            }
        }

        return riskier;
    }

    /// <summary>Returns the campaign with each limit on a sum whose only term is the limited measure.</summary>
    public static Campaign LimitSums(Campaign campaign)
    {
        var document = new CampaignDocument(campaign);
        var limits = new YamlSequenceNode();
        foreach (var (index, limit) in campaign.Limits.Index())
        {
            var measure = campaign.Measures[limit.Measure].Name;
            var sum = $"equivalent{index}";
            document.GetSection("measures").Add(sum, measure);
            limits.Add(sum + limit.Text[measure.Length..]);
        }

        document.Root.Children["limits"] = limits;
        return document.Load();
    }

    /// <summary>Returns the campaign with a calm base case, and one stress case with all shocks and attacks.</summary>
    public static Campaign MoveIntoStressCase(Campaign campaign)
    {
        var document = new CampaignDocument(campaign);
        var stressCase = new YamlMappingNode();
        foreach (var entry in document.Stress.Cast<YamlMappingNode>())
        {
            var name = entry[NameKeys.First(key => entry.Children.ContainsKey(key))];
            var severity = entry.Children.TryGetValue("severity", out var stated) ? stated.ToString() : "1";
            if (!stressCase.Children.TryAdd($"{name}.severity", severity))
            {
                throw new ComponentAssertionException(
                    $"'{campaign.Name}' has several stress entries called {name}. Give each its own name.");
            }

            entry.Children["severity"] = "0";
        }

        document.GetSection("uncertainties").Add("cases", new YamlSequenceNode { stressCase });
        return document.Load();
    }

    /// <summary>Returns the campaign with a value under <c>current</c> instead of in its instance.</summary>
    public static Campaign MoveToCurrent(Campaign campaign, StatedValue value)
    {
        var document = new CampaignDocument(campaign);
        var path = value.Key.Split('.');
        var owner = path[..^1].Aggregate(document.Instances, (map, key) => (YamlMappingNode)map[key]);
        owner.Children.Remove(path[^1]);
        document.GetSection("current").Add(value.Key, value.Text);
        return document.Load();
    }

    /// <summary>Returns the campaign with a sweep of one value.</summary>
    /// <remarks>The instance keeps the value, because it also describes the terms of existing positions.</remarks>
    public static Campaign Sweep(Campaign campaign, StatedValue value)
    {
        var document = new CampaignDocument(campaign);
        document.GetSection("sweep").Add(value.Key, new YamlSequenceNode { value.Text });
        return document.Load();
    }

    /// <summary>Returns the campaign in which a lender names a fixed price, and a sweep selects its real oracle.
    /// </summary>
    /// <returns>Null if the lender has no single oracle with a market, or if the variant is invalid.</returns>
    public static Campaign? TrySweepOracle(Campaign campaign, InstanceSpec lender)
    {
        const string Unused = "an-unused-oracle";
        var document = new CampaignDocument(campaign);
        if (lender.Slots.GetValueOrDefault("oracle") is not [var oracle]
            || campaign.Instances.First(i => i.Name == oracle).Slots.GetValueOrDefault("market") is not [var market]
            || !document.Instances.Children.TryGetValue(lender.Name, out var stated))
        {
            return null;
        }

        document.Instances.Add(Unused, new YamlMappingNode { { "kind", "fixed-price-oracle" }, { "market", market } });
        ((YamlMappingNode)stated).Children["oracle"] = Unused;
        document.GetSection("sweep").Add($"{lender.Name}.oracle", new YamlSequenceNode { oracle });
        return document.TryLoad(new DiagnosticBag());
    }

    /// <summary>Returns the campaign with an instance divided into equal parts.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="name">The name of the instance, which the first part keeps.</param>
    /// <param name="otherParts">The names of the other parts.</param>
    public static Campaign Split(Campaign campaign, string name, IReadOnlyList<string> otherParts)
    {
        var instance = campaign.Instances.FirstOrDefault(candidate => candidate.Name == name)
            ?? throw new ComponentAssertionException($"'{campaign.Name}' has no instance '{name}' to split.");
        var document = new CampaignDocument(campaign);
        var lists = document.Scenario.AllNodes.OfType<YamlSequenceNode>();
        var referringLists = lists.Where(list => list.Children.Contains(name)).ToList();

        List<YamlMappingNode> parts = [(YamlMappingNode)document.Instances[name]];
        foreach (var part in otherParts)
        {
            parts.Add(document.AddCopy(name, part));
            referringLists.ForEach(list => list.Add(part));
        }

        foreach (var amount in StatedValue.List(instance).Where(value => StatedValue.IsAmount(value.Unit)))
        {
            var share = amount.Multiply(1.0 / parts.Count);
            parts.ForEach(part => part.Children[share.Parameter.Name] = share.Text);
        }

        return document.Load();
    }
}
