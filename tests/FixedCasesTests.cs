using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using CsCheck;
using Xunit;

namespace ScenarioGrid;

/// <summary>
/// Checks that property-based tests are deterministic. This class is compiled into every test project.
/// </summary>
public class FixedCasesTests
{
    [Fact]
    public void Every_run_uses_the_same_cases()
    {
        if (FixedCases.IsSearch)
        {
            return;
        }

        List<int> cases = [];
        Gen.Int[0, 999].Sample(cases.Add, iter: 4);
        Assert.Equal([513, 98, 148, 355], cases);
    }

    [Fact]
    public void No_property_based_test_is_seeded_from_the_clock()
    {
        using var file = new PEReader(File.OpenRead(typeof(FixedCases).Assembly.Location));
        var reader = file.GetMetadataReader();
        var overloads = reader.MemberReferences.Select(reader.GetMemberReference).Count(member =>
            reader.GetString(member.Name) == nameof(Check.Sample) && member.Parent.Kind == HandleKind.TypeReference
            && reader.GetString(reader.GetTypeReference((TypeReferenceHandle)member.Parent).Name) == nameof(Check));
        Assert.True(overloads == 1,
            "a test calls an overload of Sample that is missing from tests/FixedCases.cs; add it");
    }
}
