// SPDX-License-Identifier: MIT
pragma solidity 0.8.27;

/// @notice A price that a test sets. Aave reads `latestAnswer`, and Morpho reads `price`.
contract TestPriceFeed {
    int256 public latestAnswer;
    uint256 public latestTimestamp;

    constructor(int256 answer) {
        setAnswer(answer);
    }

    function setAnswer(int256 answer) public {
        latestAnswer = answer;
        latestTimestamp = block.timestamp;
    }

    function price() external view returns (uint256) {
        return uint256(latestAnswer);
    }
}
