namespace ScenarioGrid.Tests.Reporting;

/// <summary>A campaign in which tokens are stolen from a bridge and pledged to lenders on several chains.</summary>
internal static class SampleSystem
{
    private const int LendersPerChain = 4;

    /// <summary>Returns a file that ends with its scenario. It has 4 instances, and 33 more for each chain.</summary>
    public static string Write(int chains) => $$"""
        version: 1
        campaign: system
        paths: 16
        extraPaths: 0
        uncertainties: {}
        scenario:
          horizon: 4h
          tick: 5m
          stressTick: 5m
          stress:
            - {name: sale, at: 0s, attack: stolen-funds-sale, target: bridge, market: token, venue: pool-0-0-0,
               lenders: [{{string.Join(", ", Enumerable.Range(0, chains).Select(chain => $"lend-{chain}-0"))}}]}
          instances:
            eth: {kind: gbm-market, spot: 3000 USD}
            token: {kind: peg-market, underlying: eth, bridge: bridge, pegReversion: 20000 /yr}
            bridge: {kind: multisig-bridge, chain: chain-0, market: eth, signers: 64, threshold: 1, limit: none,
                     keyCompromise: 1000 /yr, launchRate: 100000 /yr, detectionTime: 20m}
            {{string.Join("\n    ", Enumerable.Range(0, chains).SelectMany(WriteChain))}}

        """;

    private static IEnumerable<string> WriteChain(int number)
    {
        var chain = $"chain: chain-{number}";
        yield return $"chain-{number}: {{kind: proof-of-stake-chain, market: eth}}";
        for (var lender = 0; lender < LendersPerChain; lender++)
        {
            var id = $"{number}-{lender}";
            var pools = Enumerable.Range(0, 5).Select(pool => $"pool-{id}-{pool}").ToList();
            foreach (var pool in pools)
            {
                yield return $"{pool}: {{kind: constant-product-venue, {chain}, market: token}}";
            }

            yield return $"router-{id}: {{kind: optimal-router, {chain}, venues: [{string.Join(", ", pools)}]}}";
            yield return $"feed-{id}: {{kind: fixed-price-oracle, market: token}}";
            yield return $"lend-{id}: {{kind: cdp-lending, {chain}, oracle: feed-{id}, router: router-{id}, "
                + $"debt: {1 + number + lender}M USD, cohorts: 4}}";
        }
    }
}
