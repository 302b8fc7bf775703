using ScenarioGrid.Tests.Testing.Relations;
using Xunit.Abstractions;
using Xunit.Sdk;

[assembly: TestCollectionOrderer("ScenarioGrid.Tests.LongestFirstOrderer", "ScenarioGrid.Tests")]

namespace ScenarioGrid.Tests;

/// <summary>Starts the longest classes first, and the others in xunit's usual order.</summary>
/// <remarks>The tests of a class run one at a time, so a late start would leave the other cores idle.</remarks>
public sealed class LongestFirstOrderer : ITestCollectionOrderer
{
    private static readonly string[] Longest = [nameof(GateCaseTests), nameof(SmallSystemTests)];

    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        new DefaultTestCollectionOrderer().OrderTestCollections(testCollections)
            .OrderBy(collection => !Longest.Contains(collection.DisplayName.Split('.')[^1]));
}
